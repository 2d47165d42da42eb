/** Cases of one kind at an organisation, with the answers that lists show. */
import { Button } from 'antd'
import { listCases } from '#contract/core/cases'
import { getProcedure } from '#contract/core/procedures'
import type { ReturnsOf } from '#contract/operation'
import { isEmpty } from '#procedures'
import { answerInWords, formOf, type Guide } from '../../../shared/core/cases/said.ts'
import { useSay, useT } from '../../../shared/i18n.ts'
import { useOperation, usePages } from '../../../shared/query.ts'
import { Answer } from '../../ui/QueryBoundary.tsx'
import { useAddress } from '../../ui/address.ts'
import { useMayBegin } from '../../ui/permissions.ts'
import { Mark } from '../../ui/list/StatusBadge.tsx'
import { type Column, Rows } from '../../ui/list/Rows.tsx'

type Row = ReturnsOf<typeof listCases>['items'][number]

interface CaseTableProps {
  organisationId: string
  procedure: string
  /** The answer by which they are filed, such as the year. */
  filed?: string
  /** For paper: nothing to press. */
  plain?: boolean
}

export function CaseTable({ organisationId, procedure, filed, plain = false }: CaseTableProps) {
  const t = useT()
  const say = useSay()
  const mayBegin = useMayBegin()
  const address = useAddress()
  const guide = useOperation(getProcedure, { params: { code: procedure }, query: {} }).data
  const query = { view: 'all' as const, procedure, limit: 50, ...(filed === undefined ? {} : { filed }) }
  const asked = usePages(listCases, { params: { organisationId }, query })
  const columns = useCaseColumns(guide)
  const rows = asked.data?.items ?? []
  if (guide === undefined) return null
  return (
    <section aria-label={say(guide.words)}>
      <header>
        <h3>{say(guide.words)}</h3>
        {!plain && mayBegin(guide.begins, organisationId) && (
          <Button onClick={() => address.set({ new: procedure, case: undefined })}>{t('console.cases.add')}</Button>
        )}
        {!plain && <Button onClick={() => address.set({ list: procedure })}>{t('console.print')}</Button>}
      </header>
      <Answer asked={asked}>
        {() =>
          rows.length === 0 ? (
            <p className="quiet">{t('console.cases.noneYet')}</p>
          ) : (
            <Rows
              label={say(guide.words)}
              columns={columns}
              rows={rows}
              idOf={({ id }) => id}
              openId={address.get('case')}
              {...(plain ? {} : { onOpen: ({ id }: Row) => address.set({ case: id, new: undefined }) })}
              more={asked.hasNextPage ? { busy: asked.isFetchingNextPage, fetch: () => void asked.fetchNextPage() } : undefined}
            />
          )
        }
      </Answer>
    </section>
  )
}

/** A row holds these answers alone, so nothing here can tell when a question is asked: what is there is shown. */
export const listedIn = (guide: Guide | undefined) =>
  Object.entries(guide === undefined ? {} : formOf(guide, guide.opens)).filter(([, { listed }]) => listed === true)

/** What a case is, among cases of every kind: the procedure, and the answers that lists show. */
export function CaseInWords({ row: { procedure, words, said } }: { row: Row }) {
  const say = useSay()
  const guide = useOperation(getProcedure, { params: { code: procedure }, query: {} }).data
  const answers = listedIn(guide).flatMap(([key, field]) => (isEmpty(said[key]) ? [] : [answerInWords(field, said[key], say)]))
  return [say(words), ...answers].join(' · ')
}

export function useCaseColumns(guide: Guide | undefined): Column<Row>[] {
  const t = useT()
  const say = useSay()
  return [
    ...listedIn(guide).map(([key, field]): Column<Row> => {
      return {
        key,
        title: say(field.short ?? field.words),
        cell: ({ said }) => (isEmpty(said[key]) ? '—' : answerInWords(field, said[key], say)),
      }
    }),
    {
      key: 'state',
      title: t('console.cases.state'),
      cell: ({ stateWords, late }) => (
        <Mark tone={late ? 'late' : 'calm'}>{`${say(stateWords)}${late ? ` · ${t('console.cases.late')}` : ''}`}</Mark>
      ),
    },
  ]
}
