/** The scope of an overview page: the post's own node or a lower one. Offices are not in the tree under `/o/`, so they use `?at=`. */
import { FundProjectionScreenOutlined } from '@ant-design/icons'
import { Breadcrumb, Button } from 'antd'
import { Link, useLocation } from 'wouter'
import { formatTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { useUrlState } from '../../ui/urls.ts'

export function useScope(): { organisationId: string; pathAt: (id: string) => string } {
  const { post } = useSession()
  const [path] = useLocation()
  const at = useUrlState().get('at')
  const selected = /^\/o\/([^/]+)/.exec(path)?.[1]
  if (selected !== undefined) return { organisationId: selected, pathAt: (id) => path.replace(selected, id) }
  return { organisationId: at ?? post?.organisationId ?? '', pathAt: (id) => `${path}?at=${id}` }
}

interface ScopeBarProps {
  shown: { shortName: string; trail: readonly { id: string; name: string }[]; asOf: { at: string } }
  /** The address of the matching board on the big screen. */
  board: string
}

export function ScopeBar({ shown: { shortName, trail, asOf }, board }: ScopeBarProps) {
  const t = useT()
  const language = useLanguage()
  const { organisationId, pathAt } = useScope()
  const above = trail.map(({ id, name }) => ({ title: <Link href={pathAt(id)}>{name}</Link> }))
  return (
    <div className="overview-scope">
      <Breadcrumb aria-label={t('overview.scope')} items={[...above, { title: <b>{shortName}</b> }]} />
      <span className="quiet">{t('overview.updated', { time: formatTime(asOf.at, language) })}</span>
      <Button href={`${board}/o/${organisationId}`} target="_blank" icon={<FundProjectionScreenOutlined aria-hidden />}>
        {t('overview.screen')}
      </Button>
    </div>
  )
}
