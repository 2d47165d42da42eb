/** 数据导入: choose what to import and where, go through the flow, and see earlier imports. The choices stand in the address. */
import { Button, Card } from 'antd'
import { amendmentVariant, getImport, type ImportKind, importKinds, importPermissions } from '#contract/administration/imports'
import { getOrganisation } from '#contract/directory/organisations'
import { listRegisters } from '#contract/directory/registers'
import { isAgency } from '#contract/roles'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { OrganisationField } from '../../ui/field/OrganisationField.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { useManagingAgencyId } from '../../public-services/services/catalogue/useManagingAgencyId.ts'
import { History } from './History.tsx'
import { useMayImport } from './ImportButton.tsx'
import { ImportFlow } from './ImportFlow.tsx'

export function ImportsPage() {
  const t = useT()
  const importId = useUrlState().get('import')
  return (
    <div className="page imports-page">
      {importId === undefined ? <NewImport /> : <OpenImport importId={importId} />}
      <Card title={<h2>{t('imports.history.title')}</h2>}>
        <History />
      </Card>
    </div>
  )
}

function OpenImport({ importId }: { importId: string }) {
  const t = useT()
  const address = useUrlState()
  const request = useOperation(getImport, { params: { importId } })
  const { data } = request
  const title = data === undefined ? t('imports.details') : t('imports.button', { kind: t(importKinds.words[data.kind]) })
  const close = <Button onClick={() => address.set({ import: undefined })}>{t('imports.new')}</Button>
  return (
    <Card title={<h2>{title}</h2>} extra={close}>
      <QueryBoundary request={request}>
        {({ kind, organisationId, variant }) => <ImportFlow kind={kind} organisationId={organisationId} variant={variant ?? undefined} />}
      </QueryBoundary>
    </Card>
  )
}

function NewImport() {
  const t = useT()
  const address = useUrlState()
  const { post } = useSession()
  const may = usePermission()
  const mayImport = useMayImport()
  const ownId = post?.organisationId ?? ''
  const itemsVariant = useManagingAgencyId() === undefined ? undefined : amendmentVariant
  const kinds = importKinds.filter((each) => mayImport(each, ownId, itemsVariant))
  const kind = kinds.find((each) => each === address.get('kind')) ?? kinds[0]
  const side = isAgency({ kind: post?.organisationKind ?? '' }) ? 'agencies' : 'party'
  const registers = (useOperation(listRegisters, {}, { enabled: kind === 'registers' }).data?.items ?? []).filter(
    ({ keptBy, code }) => keptBy === null || keptBy === side || code === address.get('variant'),
  )
  if (kind === undefined) return <Empty text={t('imports.noKinds')} />
  const register = kind === 'registers' ? registers.find(({ code }) => code === address.get('variant')) : undefined
  // Some permissions hold only at the post's own organisation.
  const reachesBelow = may(importPermissions[kind])
  const organisationId = (reachesBelow ? address.get('organisation') : undefined) ?? ownId
  return (
    <Card title={<h2>{t('imports.new')}</h2>}>
      <div className="import-choices">
        <Field label={t('imports.kind')}>
          <NativeSelect<ImportKind>
            value={kind}
            options={kinds}
            nameOf={(each) => t(importKinds.words[each])}
            onChoose={(chosen) => address.set({ kind: chosen, variant: undefined })}
          />
        </Field>
        {kind === 'registers' && (
          <Field label={t('imports.register')}>
            <NativeSelect
              value={register?.code ?? ''}
              none={t('imports.choose')}
              options={registers.map(({ code }) => code)}
              nameOf={(code) => t(registers.find((each) => each.code === code)?.words ?? { zh: code, en: code })}
              onChoose={(variant) => address.set({ variant })}
            />
          </Field>
        )}
        {reachesBelow && may('read:organisation') && (
          <TargetField organisationId={organisationId} onChange={(id) => address.set({ organisation: id ?? undefined })} />
        )}
      </div>
      {kind === 'registers' && register === undefined ? (
        <Empty text={t('imports.chooseRegister')} />
      ) : (
        <ImportFlow
          key={`${kind} ${register?.code}`}
          kind={kind}
          organisationId={organisationId}
          variant={kind === 'items' ? itemsVariant : register?.code}
        />
      )}
    </Card>
  )
}

function TargetField({ organisationId, onChange }: { organisationId: string; onChange: (id: string | null) => void }) {
  const t = useT()
  const name = useOperation(getOrganisation, { params: { organisationId } }).data?.shortName ?? ''
  return (
    <Field label={t('imports.target')} hint={t('imports.targetHint')}>
      <OrganisationField value={organisationId} onOrganisation={onChange} {...{ labelRender: () => name }} />
    </Field>
  )
}
