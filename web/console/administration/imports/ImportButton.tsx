import { UploadOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { useLocation } from 'wouter'
import { type ImportKind, importKinds, getImportPermission } from '#contract/administration/imports'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { usePermission } from '../../ui/permissions.ts'
import './translations.ts'

export interface ImportTarget {
  kind: ImportKind
  /** The organisation or agency that the file is imported into. */
  organisationId: string
  /** For the kind `registers`, the key of the register; for `items`, optionally `amendmentVariant`. */
  variant?: string | undefined
}

/** Whether the current post may import a kind into an organisation. The server decides; this only hides what it would refuse. */
export function useMayImport(): (kind: ImportKind, organisationId: string, variant?: string) => boolean {
  const may = usePermission()
  const { me } = useSession()
  return (kind, organisationId, variant) =>
    me.zone !== 'intranet' && may('import:records') && may(getImportPermission(kind, variant), organisationId)
}

/** Opens 数据导入 with the kind and target chosen. Renders nothing for a post that may not import them. */
export function ImportButton({ kind, organisationId, variant }: ImportTarget) {
  const t = useT()
  const [, navigate] = useLocation()
  const mayImport = useMayImport()
  if (!mayImport(kind, organisationId, variant)) return null
  const query = new URLSearchParams({ kind, organisation: organisationId, ...(variant === undefined ? {} : { variant }) })
  return (
    <Button icon={<UploadOutlined aria-hidden />} onClick={() => navigate(`/imports?${query}`)}>
      {kind === 'roster-update' ? t(importKinds.words[kind]) : t('imports.button', { kind: t(importKinds.words[kind]) })}
    </Button>
  )
}
