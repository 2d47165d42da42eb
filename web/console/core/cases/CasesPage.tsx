/**
 * Cases (办件): those waiting for this office (earliest deadline first), all that it has handled, counts that link to their lists, and a
 * search. A case opens in the detail pane.
 */
import { Button, Input } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import { listCases, takeSteps, numberInParts } from '#contract/core/cases'
import { caseMeasureNames, caseMeasures } from '#contract/portal/measures'
import type { ReturnsOf } from '#contract/operation'
import { countCases } from '#contract/portal/overview'
import { showUntil } from '../../../shared/dates.ts'
import { newId } from '../../../shared/device.ts'
import { useFewNames } from '../../../shared/fewNames.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation, usePagedOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { FormError } from '../../ui/field/Field.tsx'
import { AreaField } from '../../party-life/floating/AreaField.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useAddress } from '../../ui/address.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useUndo } from '../../ui/undo.tsx'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { type Column, Rows } from '../../ui/list/Rows.tsx'
import { CaseRecord } from './CaseRecord.tsx'
import { CaseInWords } from './CaseTable.tsx'
import { Counter } from './Counter.tsx'

type Row = ReturnsOf<typeof listCases>['items'][number]
const lists = ['waiting', 'all'] as const
/** Includes the views that the counts link to. A new procedure appears in them with its first case. */
const views = [...lists, ...caseMeasureNames]

export function CasesPage() {
  const t = useT()
  const address = useAddress()
  const { me, post } = useSession()
  const organisationId = post?.organisationId ?? ''
  const view = views.find((each) => each === address.get('view')) ?? 'waiting'
  const q = address.get('q')
  const isCounted = view in caseMeasures && q === undefined
  const system = isCounted ? address.get('system') : undefined
  const area = address.get('area')
  const request = usePagedOperation(listCases, { params: { organisationId }, query: { view, system, area, q, limit: 50 } })
  const rows = request.data?.items ?? []
  const open = address.get('case')
  const opening = address.get('new') !== undefined
  // An agency takes applications from residents. A party organisation opens its own cases.
  const serves = !usePermission()('read:organisation')
  const opens = serves ? 'console.cases.open' : 'console.cases.add'
  const columns = useColumns(view === 'waiting' && q === undefined)
  return (
    <SplitView
      list={
        <>
          <div className="toolbar">
            <nav className="views" aria-label={t('console.cases.title')}>
              {lists.map((each) => (
                <Link key={each} href={`/cases?view=${each}`} aria-current={view === each && q === undefined ? 'page' : undefined}>
                  {t(`console.cases.view.${each}`)}
                </Link>
              ))}
              {me.zone === 'extranet' && (
                <Numbers organisationId={organisationId} system={system} chosen={q === undefined ? view : undefined} />
              )}
            </nav>
            <Input.Search
              aria-label={t('console.cases.search')}
              placeholder={t('console.cases.searchHint')}
              defaultValue={q}
              allowClear
              maxLength={60}
              onSearch={(typed) => address.set({ q: typed.trim(), case: undefined })}
            />
            {serves && (
              <AreaField
                onlyHere
                aria-label={t('console.cases.area')}
                placeholder={t('console.cases.area')}
                code={area ?? null}
                onArea={(chosen) => address.set({ area: chosen?.code, case: undefined })}
              />
            )}
            <Button type="primary" onClick={() => address.set({ new: 'yes', case: undefined })}>
              {t(opens)}
            </Button>
          </div>
          {view === 'waiting' && <Together organisationId={organisationId} rows={rows} />}
          <QueryBoundary asked={{ ...request, data: request.data }}>
            {() =>
              rows.length === 0 ? (
                <p className="quiet">
                  {t(
                    q !== undefined
                      ? 'console.cases.notFound'
                      : isCounted || area !== undefined
                        ? 'console.cases.none.counted'
                        : `console.cases.none.${view as (typeof lists)[number]}`,
                  )}
                </p>
              ) : (
                <Rows
                  label={t('console.cases.title')}
                  columns={columns}
                  rows={rows}
                  idOf={({ id }) => id}
                  openId={open}
                  onOpen={({ id, receivedBy }) => address.set({ case: id, at: isCounted ? receivedBy : undefined, new: undefined })}
                  more={request.hasNextPage ? { busy: request.isFetchingNextPage, fetch: () => void request.fetchNextPage() } : undefined}
                />
              )
            }
          </QueryBoundary>
        </>
      }
      record={
        opening
          ? {
              key: 'new',
              title: t(opens),
              body: <Counter organisationId={organisationId} onOpened={(id) => address.set({ case: id, new: undefined })} />,
            }
          : open === undefined
            ? null
            : {
                key: open,
                title: t('console.cases.one'),
                body: <CaseRecord organisationId={address.get('at') ?? organisationId} caseId={open} />,
              }
      }
      onClose={() => address.set({ case: undefined, at: undefined, new: undefined })}
    />
  )
}

interface NumbersProps {
  organisationId: string
  /** The system whose count the user clicked on the Today page (今天). Undefined sums all systems. */
  system: string | undefined
  chosen: (typeof views)[number] | undefined
}

function Numbers({ organisationId, system, chosen }: NumbersProps) {
  const localize = useLocalize()
  const all = useOperation(countCases, { params: { organisationId } }).data?.systems ?? []
  const systems = all.filter(({ code }) => system === undefined || code === system)
  const [first] = systems
  if (first === undefined) return null
  return caseMeasureNames.map((view, n) => {
    const { words, means } = caseMeasures[view]
    const href = `/cases?view=${view}${system === undefined ? '' : `&system=${system}`}`
    return (
      <Link key={view} href={href} title={localize(means)} aria-current={view === chosen ? 'page' : undefined}>
        {system !== undefined && n === 0 && `${localize(first.words)} · `}
        {localize(words)} <b>{systems.reduce((sum, { figures }) => sum + figures[view], 0)}</b>
      </Link>
    )
  })
}

/** @param waiting true shows this office's deadline; false shows the deadline of the whole case */
function useColumns(waiting: boolean): Column<Row>[] {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  return [
    { key: 'name', title: t('console.cases.name'), cell: ({ name }) => <b>{name || '—'}</b> },
    {
      key: 'what',
      title: t('console.cases.what'),
      cell: (row) => <CaseInWords row={row} />,
    },
    { key: 'state', title: t('console.cases.state'), cell: ({ stateWords }) => localize(stateWords) },
    {
      key: 'due',
      title: t(waiting ? 'console.cases.due' : 'console.cases.promised'),
      cell: ({ due, time, late }) =>
        due === null ? (
          '—'
        ) : late ? (
          <StatusBadge tone="late">{showUntil(due, time, language)}</StatusBadge>
        ) : (
          showUntil(due, time, language)
        ),
    },
    { key: 'number', title: t('console.cases.number'), cell: ({ number }) => numberInParts(number), spare: true },
  ]
}

interface Group {
  step: string
  stepWords: string
  what: string
  rows: readonly Row[]
}

/** Offers a bulk action when several cases wait for the same step. Lists the applicants' names for confirmation first. */
function Together({ organisationId, rows }: { organisationId: string; rows: readonly Row[] }) {
  const t = useT()
  const localize = useLocalize()
  const few = useFewNames(5)
  const tell = useUndo()
  const taking = useAction(takeSteps)
  const [asked, ask] = useState<Group>()
  const [batch, setBatch] = useState(newId)
  const [refused, setRefused] = useState<readonly { name: string; why: string }[]>([])
  const groups = Map.groupBy(rows, ({ procedure, state, bulk }) => `${procedure} ${state} ${bulk?.step}`)
  const many = [...groups.values()].flatMap((group): Group[] => {
    const [first] = group
    if (first === undefined || first.bulk === null || group.length < 2) return []
    return [{ step: first.bulk.step, stepWords: localize(first.bulk.words), what: localize(first.words), rows: group }]
  })
  async function take({ step, stepWords, rows: chosen }: Group) {
    try {
      const { items } = await taking.run({
        params: { organisationId, batchId: batch },
        body: { step, answers: {}, cases: chosen.map(({ id, entries }) => ({ caseId: id, seen: entries })) },
      })
      const names = new Map(chosen.map(({ id, name }) => [id, name]))
      setRefused(items.flatMap(({ caseId, why }) => (why === null ? [] : [{ name: names.get(caseId) ?? '', why: localize(why) }])))
      tell(t('console.cases.doneMany', { step: stepWords, count: items.filter(({ done }) => done).length }))
      setBatch(newId())
      ask(undefined)
    } catch {
      // The error is rendered below.
    }
  }
  if (many.length === 0 && refused.length === 0) return null
  return (
    <div className="toolbar">
      {asked === undefined ? (
        many.map((group) => (
          <Button key={`${group.what} ${group.step}`} onClick={() => ask(group)}>
            {t('console.cases.together', { what: group.what, step: group.stepWords, count: group.rows.length })}
          </Button>
        ))
      ) : (
        <>
          <span className="quiet">{few(asked.rows.map(({ name }) => name))}</span>
          <Button type="primary" loading={taking.busy} onClick={() => void take(asked)}>
            {t('console.cases.sure', { step: asked.stepWords, count: asked.rows.length })}
          </Button>
          <Button onClick={() => ask(undefined)}>{t('console.cancel')}</Button>
        </>
      )}
      <FormError problem={taking.problem} />
      {refused.length > 0 && (
        <ul className="note" role="alert">
          {refused.map(({ name, why }) => (
            <li key={`${name} ${why}`}>
              {name}：{why}
            </li>
          ))}
        </ul>
      )}
    </div>
  )
}
