import { Link, useLocation } from 'wouter'
import { agreementStates, listAgreements } from '#contract/portal/agreements'
import { changeKinds, listChanges, putChange } from '#contract/directory/organisations'
import { voidChange } from '#contract/directory/organisationVoiding'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../../shared/query.ts'
import { dateText, dateTimeText } from '../../../ui/dates.ts'
import { pathTo } from '../../../ui/urls.ts'
import { pageTitle } from '../../../ui/navigation.ts'
import { usePermission } from '../../../ui/permissions.ts'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import type { ListColumn } from '../../../ui/list/DataTable.tsx'
import type { Organisation } from '../organisation/organisation.ts'
import { ChangeForm } from './ChangeForm.tsx'
import { type ChangeRow, ChangeRecord } from './ChangeRecord.tsx'
import { VoidChange } from './VoidChange.tsx'
import { ListPage } from '../../../ui/list/ListPage.tsx'

/**
 * Lists the change documents (调整文件) that founded, renamed, moved, merged, split or dissolved this organisation, or granted it an
 * exception.
 */
export function ChangesPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  const [, navigate] = useLocation()
  const request = usePagedOperation(listChanges, { params: { organisationId: organisation.id }, query: { limit: 100, voided: 'shown' } })
  const columns = useChangeColumns()
  return (
    <ListPage
      label={t(pageTitle('changes'))}
      note={t('console.changes.note')}
      request={request}
      empty={t(may('change:organisation') ? 'console.changes.empty' : 'console.changes.emptyReader')}
      columns={columns}
      idOf={(row) => row.id}
      adds={may('change:organisation') && organisation.dissolvedOn === null && { words: t('console.changes.new') }}
      panes={{
        change(id) {
          const record = request.data?.items.find((row) => row.id === id)
          const body = record && (
            <div className="stack">
              <ChangeRecord record={record} />
              {may('change:organisation') && record.voided === null && (
                <VoidChange key={id} organisationId={organisation.id} changeId={id} />
              )}
            </div>
          )
          return record && { title: record.documentNo, body }
        },
        new: (kind, open) => ({
          title: t('console.changes.new'),
          wide: true,
          body: (
            <ChangeForm
              organisation={organisation}
              kind={changeKinds.find((each) => each === kind)}
              // Open the new document under the organisation that it changes.
              onDone={(id, subjectId) =>
                subjectId === organisation.id ? open('change', id) : navigate(`${pathTo(subjectId, 'changes')}?change=${id}`)
              }
              onClose={() => open()}
            />
          ),
        }),
      }}
    >
      <PendingApprovals organisationId={organisation.id} />
    </ListPage>
  )
}

/** Lists documents that wait for a second approver. Both the requester and the approvers see them. */
function PendingApprovals({ organisationId }: { organisationId: string }) {
  const t = useT()
  const localize = useLocalize()
  const { mine = [], others = [] } = useOperation(listAgreements, {}).data ?? {}
  const waiting = [...mine, ...others].filter(
    (one) =>
      one.state === 'ASKED' && [putChange.id, voidChange.id].some((id) => id === one.operation) && one.organisationId === organisationId,
  )
  return waiting.map(({ id, about }) => (
    <p key={id} className="note">
      <StatusBadge tone="wait">{t(agreementStates.words.ASKED)}</StatusBadge> {localize(about)}{' '}
      <Link href="/me/agreements">{t('shared.agreements.see')}</Link>
    </p>
  ))
}

function useChangeColumns(): ListColumn<ChangeRow>[] {
  const t = useT()
  return [
    {
      key: 'no',
      title: t('console.change.documentNo'),
      cell: (row) => (
        <>
          <b>{row.documentNo}</b> {row.voided && <StatusBadge tone="calm">{t('console.change.voided')}</StatusBadge>}
        </>
      ),
      value: ({ documentNo, voided }) => (voided ? `${documentNo} ${t('console.change.voided')}` : documentNo),
    },
    { key: 'kind', title: t('console.change.kind'), cell: (row) => t(changeKinds.words[row.change.kind]) },
    { key: 'organisation', title: t('console.change.organisation'), cell: (row) => placeName(row.organisationName) },
    { key: 'decided', title: t('console.change.decidedOn'), cell: (row) => dateText(row.decidedOn), hideWhenNarrow: true },
    { key: 'effective', title: t('console.change.effectiveOn'), cell: (row) => dateText(row.effectiveOn) },
    { key: 'by', title: t('console.change.byName'), cell: (row) => row.byName, hideWhenNarrow: true },
    { key: 'at', title: t('console.change.at'), cell: (row) => dateTimeText(row.at), hideWhenNarrow: true },
  ]
}
