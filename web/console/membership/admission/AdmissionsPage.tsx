/**
 * Admission of members (发展党员): the candidates of a branch or a committee's subtree, with one candidate's progress in the detail pane.
 */
import { Button } from 'antd'
import { getAdmission, listAdmissions } from '#contract/membership/admission'
import { AdmissionApplicationForm, QuotaAndBooks, StartFromRoster } from '../../../shared/membership/admission/StartAdmission.tsx'
import { AdmissionProgress } from '../../../shared/membership/admission/AdmissionProgress.tsx'
import { daysOf, type Face, lacking, nameAmong, type Row, stepInWords } from '../../../shared/membership/admission/translations.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'
import { ImportButton } from '../../administration/imports/ImportButton.tsx'
import { CaseForm } from '../../core/cases/CaseForm.tsx'
import { useListLayout } from '../../core/cases/listLayout.tsx'
import { useOptionFilter } from '../../ui/list/choiceFilters.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { PlaceLink } from '../../ui/PlaceLink.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'

const consoleComponents: Face = { Form: CaseForm, Link: PlaceLink }

export function AdmissionsPage({ organisation: { id: organisationId } }: { organisation: Organisation }) {
  const t = useT()
  const optionFilter = useOptionFilter()
  const { states } = useListLayout('admission')
  const filters = useFilters({ q: { type: 'text', label: t('listFilters.candidate') }, state: optionFilter(t('admission.stands'), states) })
  const { address, chosen } = filters
  const ended = address.get('ended') !== undefined
  const request = usePagedOperation(listAdmissions, { params: { organisationId }, query: { ...chosen, ...(ended && { ended: 'yes' }) } })
  const items = request.data?.items ?? []
  const board = request.data?.pages[0]
  const { begins = false, toJoin = [] } = board ?? {}
  const columns = useColumns(items, organisationId, ended)
  const show = (admission: string) => address.set({ admission, new: undefined })
  return (
    <ListPage
      label={t('admission.title')}
      request={request}
      filters={filters}
      empty={t(filters.narrowed ? 'listFilters.noMatch' : ended ? 'admission.noneEnded' : 'admission.none')}
      columns={columns}
      idOf={({ id }) => id}
      adds={begins && { words: t('admission.apply') }}
      renderActions={() => (
        <>
          <ImportButton kind="candidates" organisationId={organisationId} />
          <Button onClick={() => address.set({ ended: ended ? undefined : 'yes', state: undefined })}>
            {t(ended ? 'admission.showOpen' : 'admission.showEnded')}
          </Button>
        </>
      )}
      panes={{
        admission: (id) => ({
          title: items.find((row) => row.id === id)?.name ?? t('admission.title'),
          body: <AdmissionRecord organisationId={organisationId} admissionId={id} />,
        }),
        new: () => ({
          title: t('admission.apply'),
          body: <AdmissionApplicationForm organisationId={organisationId} face={consoleComponents} onBegun={show} />,
        }),
      }}
    >
      <div className="admission admission-above">
        {board && <QuotaAndBooks organisationId={organisationId} face={consoleComponents} board={board} />}
        <StartFromRoster organisationId={organisationId} face={consoleComponents} toJoin={toJoin} onBegun={show} />
      </div>
    </ListPage>
  )
}

function useColumns(items: readonly Row[], organisationId: string, ended: boolean): ListColumn<Row>[] {
  const t = useT()
  const showsBranch = items.some((row) => row.organisationId !== organisationId)
  return [
    { key: 'name', title: t('admission.name'), isBold: true, cell: (row) => nameAmong(row, items) },
    ...(showsBranch
      ? [{ key: 'branch', title: t('admission.branch'), hideWhenNarrow: true, cell: (row: Row) => placeName(row.organisationName) }]
      : []),
    { key: 'stands', title: t('admission.stands'), hideWhenNarrow: !ended, cell: ({ stateWords }) => t(stateWords) },
    { key: 'next', title: t('admission.next'), cell: ({ next }) => (next === null ? '—' : stepInWords(next)) },
    { key: 'by', title: t('admission.by'), hideWhenNarrow: true, cell: ({ next }) => next?.by ?? '—' },
    {
      key: 'when',
      title: t('admission.when'),
      cell: (row) => (
        <span title={[row.next?.earliest, row.next?.latest].flatMap((day) => (day ? [t(day.sentence)] : [])).join('\n')}>
          {daysOf(row) || '—'} {row.next?.late === true && <StatusBadge tone="late">{t('shared.turn.late')}</StatusBadge>}
        </span>
      ),
      value: (row) => (row.next?.late === true ? `${daysOf(row)} ${t('shared.turn.late')}` : daysOf(row)),
    },
    { key: 'missing', title: t('admission.missing'), hideWhenNarrow: true, cell: (row) => lacking(row) || '—' },
  ]
}

export function AdmissionRecord({ organisationId, admissionId }: { organisationId: string; admissionId: string }) {
  const request = useOperation(getAdmission, { params: { organisationId, admissionId } }, { staleTime: 0 })
  return (
    <QueryBoundary request={request}>{(admission) => <AdmissionProgress admission={admission} face={consoleComponents} />}</QueryBoundary>
  )
}
