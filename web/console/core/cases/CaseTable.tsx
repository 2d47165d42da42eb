/** Table of an organisation's cases of one procedure, with a column for each `listed` question. */
import { type QueryClient, useQuery, type UseQueryOptions } from '@tanstack/react-query'
import { Button } from 'antd'
import { listCases } from '#contract/core/cases'
import { getProcedure } from '#contract/core/procedures'
import type { ReturnsOf } from '#contract/operation'
import { isEmpty } from '#procedures'
import { formatCaseAnswer, formOf, type Guide } from '../../../shared/core/cases/caseAnswers.ts'
import type { Problem } from '../../../shared/client.ts'
import { translate, useLocalize, useT } from '../../../shared/i18n.ts'
import { queryOptionsFor, useOperation, usePagedOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { useCanOpenCase } from '../../ui/permissions.ts'
import { type ListColumn, DataTable } from '../../ui/list/DataTable.tsx'
import { moneyExport } from '../../ui/list/moneyExport.ts'
import { useCreateLabel } from './createLabel.ts'
import './translations.ts'

type Row = ReturnsOf<typeof listCases>['items'][number]

interface CaseTableProps {
  organisationId: string
  procedure: string
  /** Filters by the answer that the cases are filed under, such as the year. */
  filed?: string
  /** Print mode: no buttons. */
  plain?: boolean
}

export function CaseTable({ organisationId, procedure, filed, plain = false }: CaseTableProps) {
  const t = useT()
  const localize = useLocalize()
  const createLabel = useCreateLabel()
  const mayBegin = useCanOpenCase()
  const address = useUrlState()
  const guide = useOperation(getProcedure, { params: { code: procedure }, query: {} }).data
  const query = { view: 'all' as const, procedure, limit: 50, ...(filed === undefined ? {} : { filed }) }
  const request = usePagedOperation(listCases, { params: { organisationId }, query })
  const columns = useCaseColumns(listedQuestionsOf(guide))
  const rows = request.data?.items ?? []
  if (guide === undefined) return null
  return (
    <section aria-label={localize(guide.words)}>
      <header>
        <h3>{localize(guide.words)}</h3>
        {!plain && mayBegin(guide.begins, organisationId) && (
          <Button onClick={() => address.set({ new: procedure, case: undefined })}>{createLabel(guide)}</Button>
        )}
        {!plain && <Button onClick={() => address.set({ list: procedure })}>{t('console.print')}</Button>}
      </header>
      <QueryBoundary request={request}>
        {() =>
          rows.length === 0 ? (
            <p className="quiet">{t('console.cases.noneYet')}</p>
          ) : (
            <DataTable
              label={localize(guide.words)}
              columns={columns}
              rows={rows}
              idOf={({ id }) => id}
              openId={address.get('case')}
              {...(plain ? {} : { onOpen: ({ id }: Row) => address.set({ case: id, new: undefined }) })}
              more={request.hasNextPage ? { busy: request.isFetchingNextPage, fetch: () => void request.fetchNextPage() } : undefined}
            />
          )
        }
      </QueryBoundary>
    </section>
  )
}

/**
 * Returns the `listed` questions of the opening form. Ignores their conditions, because a list row lacks the answers needed to evaluate
 * them.
 */
const listedQuestionsOf = (guide: Guide | undefined) =>
  Object.entries(guide === undefined ? {} : formOf(guide, guide.opens)).filter(([, { listed }]) => listed === true)

/** Summarises a case for a mixed list: the procedure name and the `listed` answers. */
function summarise({ words, said }: Row, guide: Guide | undefined, localize: (text: Row['words']) => string): string {
  const answers = listedQuestionsOf(guide).flatMap(([key, field]) => {
    if (isEmpty(said[key])) return []
    const text = formatCaseAnswer(field, said[key], localize)
    return [field.type === 'number' ? `${localize(field.short ?? field.words)} ${text}` : text]
  })
  return [localize(words), ...answers].join(' · ')
}

const guideQuery = (code: string): UseQueryOptions<Guide, Problem> => queryOptionsFor(getProcedure, { params: { code }, query: {} })

/** Shows a case's summary, and loads its procedure for that. */
export function CaseSummaryText({ row }: { row: Row }): string {
  return summarise(row, useQuery(guideQuery(row.procedure)).data, useLocalize())
}

/** Loads the procedures that `summariseCase` needs for these rows. */
export const loadProcedures = (queries: QueryClient, rows: readonly Row[]): Promise<unknown> =>
  Promise.all([...new Set(rows.map(({ procedure }) => procedure))].map((code) => queries.ensureQueryData(guideQuery(code))))

/** Returns the text of `CaseSummaryText` for an export, after `loadProcedures`. */
export const summariseCase = (queries: QueryClient, row: Row): string =>
  summarise(row, queries.getQueryData<Guide>(guideQuery(row.procedure).queryKey), translate)

/** Builds a column for each question, and a last one for the state. */
export function useCaseColumns(questions: ReturnType<typeof listedQuestionsOf>): ListColumn<Row>[] {
  const t = useT()
  const localize = useLocalize()
  return [
    ...questions.map(([key, field]): ListColumn<Row> => {
      return {
        key,
        title: localize(field.short ?? field.words),
        cell: ({ said }) => (isEmpty(said[key]) ? '—' : formatCaseAnswer(field, said[key], localize)),
        ...moneyExport(field, ({ said }: Row) => said[key]),
      }
    }),
    {
      key: 'state',
      title: t('console.cases.state'),
      cell: ({ stateWords, late }) => `${localize(stateWords)}${late ? ` · ${t('console.cases.late')}` : ''}`,
      tone: ({ late }) => (late ? 'late' : 'calm'),
    },
  ]
}
