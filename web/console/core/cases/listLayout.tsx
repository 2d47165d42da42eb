/** The columns of a procedure's case list, from the layout that the server derives from its definition. */
import type { listCases } from '#contract/core/cases'
import { getCaseListLayout } from '#contract/core/caseListLayout'
import type { ReturnsOf } from '#contract/operation'
import type { CompiledCondition, Form } from '#procedures'
import { formatDate, formatDeadline } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { isElection } from '../../../shared/membership/elections/lazy.ts'
import { useOperation } from '../../../shared/query.ts'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { useCaseColumns } from './CaseTable.tsx'
import '../../ui/list/filterTranslations.ts'

type Row = ReturnsOf<typeof listCases>['items'][number]
type Layout = ReturnsOf<typeof getCaseListLayout>

/** @returns `isLoading` is true while filters in the URL cannot be checked yet */
export function useListLayout(code: string): Layout & { isLoading: boolean } {
  const { data, isLoading } = useOperation(getCaseListLayout, { params: { code } }, { enabled: code !== '' })
  return { fields: {}, dayField: null, states: {}, ...data, isLoading }
}

/** Builds the columns: person, answers, office, dates and state. Beside an open case, only the first answers and the state remain. */
export function useLayoutColumns(code: string, { fields, dayField }: Layout, rows: readonly Row[]): ListColumn<Row>[] {
  const t = useT()
  const language = useLanguage()
  const questions = Object.entries(fields as unknown as Form<CompiledCondition>)
  const columns = useCaseColumns(questions).map((column, n): ListColumn<Row> => ({
    ...column,
    hideWhenNarrow: n > 2 && n < questions.length,
  }))
  const office: ListColumn<Row> = {
    key: '.office',
    title: t(code === 'enrolment' ? 'listFilters.organiser' : 'frame.office'),
    cell: (row) => placeName(row.receivedByName ?? '—'),
    hideWhenNarrow: true,
  }
  if (code === 'transfer') columns.splice(1, 0, { ...office, title: t('listFilters.origin') })
  // These name the office in their first column.
  else if (!isElection(code) && code !== 'figure') columns.splice(-1, 0, office)
  if (dayField === null)
    columns.splice(-1, 0, {
      key: '.opened',
      title: t('lists.submitted'),
      cell: (row) => formatDate(row.openedOn, language),
      hideWhenNarrow: true,
    })
  if (rows.some(({ due, agreed }) => due !== null && !agreed)) {
    const title = t('console.cases.caseDue')
    columns.push({
      key: '.due',
      title,
      cell: ({ due, time }) => (due === null ? '—' : formatDeadline(due, time, language)),
      exportAs: { [title]: ({ due, time }) => [due, time].join(' ') },
      hideWhenNarrow: true,
    })
  }
  if (rows.some(({ name }) => name !== '') && !questions.some(([, { type }]) => type === 'member'))
    columns.unshift({ key: '.name', title: t('console.cases.name'), isBold: true, cell: ({ name }) => name || '—' })
  return columns
}
