/**
 * Cases (办件): those waiting for this office (earliest deadline first), all that it has handled, counts that link to their lists, and a
 * search. A case opens in the detail pane.
 */
import { useQueryClient } from '@tanstack/react-query'
import { Button, Input, Select } from 'antd'
import { useState } from 'react'
import { Link, useLocation } from 'wouter'
import { listCases, takeSteps, numberInParts } from '#contract/core/cases'
import { figureLabels, firstMonth } from '#contract/data/figures'
import { caseMeasureNames, caseMeasures } from '#contract/portal/measures'
import type { ReturnsOf } from '#contract/operation'
import { countCases } from '#contract/portal/overview'
import { formatDeadline } from '../../../shared/dates.ts'
import { newId } from '../../../shared/device.ts'
import { useNameSummary } from '../../../shared/useNameSummary.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation, usePagedOperation } from '../../../shared/query.ts'
import { useToday } from '../../ui/field/today.ts'
import { useSession } from '../../../shared/session.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { AreaField } from '../../party-life/floating/AreaField.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useToast } from '../../ui/toast.tsx'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { type ListColumn, DataTable } from '../../ui/list/DataTable.tsx'
import { ExportListButton } from '../../ui/list/ExportListButton.tsx'
import { CaseDetailPane } from './CaseDetailPane.tsx'
import { CaseSummaryText, loadProcedures, summariseCase } from './CaseTable.tsx'
import { NewCasePane } from './NewCasePane.tsx'

type Row = ReturnsOf<typeof listCases>['items'][number]
const lists = ['waiting', 'all'] as const
/** Includes the views that the counts link to. A new procedure appears in them with its first case. */
const views = [...lists, ...caseMeasureNames]

export function CasesPage() {
  const t = useT()
  const address = useUrlState()
  const { me, post } = useSession()
  const may = usePermission()
  const organisationId = post?.organisationId ?? ''
  const view = views.find((each) => each === address.get('view')) ?? 'waiting'
  const q = address.get('q')
  const isCounted = view in caseMeasures && q === undefined
  const system = isCounted ? address.get('system') : undefined
  const area = address.get('area')
  // An agency takes applications from residents. A party organisation opens its own cases.
  const isAgency = !may('read:organisation')
  // Editorial posts have no statistics, and write on the page of each kind of content.
  const takesCases = may('take:case', organisationId)
  const below = isAgency || q !== undefined ? undefined : 'yes'
  // A figure in the data centre links to the cases of one lower office, month or procedure.
  const [at = organisationId, month, fromMonth, countedProcedure] = ['at', 'month', 'fromMonth', 'procedure'].map((name) =>
    isCounted ? address.get(name) : undefined,
  )
  // Tasks and the search name a procedure as `kind`, as on the other case pages.
  const kind = q === undefined ? address.get('kind') : undefined
  const procedure = countedProcedure ?? kind
  const request = usePagedOperation(listCases, {
    params: { organisationId: at },
    query: { view, system, area, q, below, month, fromMonth, procedure, limit: 50 },
  })
  const rows = request.data?.items ?? []
  const open = address.get('case')
  const opening = address.get('new') !== undefined
  const addLabelKey = isAgency ? 'console.cases.open' : 'console.cases.add'
  const queries = useQueryClient()
  const columns = useColumns(view === 'waiting' && q === undefined)
  return (
    <SplitView
      list={
        <>
          <TabLinks
            isBar
            label={t('console.cases.title')}
            links={lists.map((key) => ({
              key,
              href: `/cases?view=${key}`,
              name: t(`console.cases.view.${key}`),
              current: view === key && q === undefined,
            }))}
          >
            {takesCases && me.zone === 'extranet' && (
              <CountLinks
                organisationId={at}
                system={system}
                chosen={(q ?? area ?? month ?? fromMonth ?? procedure) === undefined ? view : undefined}
              />
            )}
          </TabLinks>
          <div className="toolbar list-toolbar">
            <Input.Search
              aria-label={t('console.cases.search')}
              placeholder={t('console.cases.searchHint')}
              defaultValue={q}
              allowClear
              maxLength={60}
              style={{ maxWidth: 280 }}
              onSearch={(typed) => address.set({ q: typed.trim(), case: undefined })}
            />
            {isAgency && (
              <AreaField
                onlyHere
                aria-label={t('console.cases.area')}
                placeholder={t('console.cases.area')}
                code={area ?? null}
                onArea={(chosen) => address.set({ area: chosen?.code, case: undefined })}
              />
            )}
            <span className="toolbar-end">
              <ExportListButton
                label={t('console.cases.title')}
                request={request}
                columns={columns}
                idOf={({ id }) => id}
                prepare={(page) => loadProcedures(queries, page)}
              />
              {takesCases && (
                <Button type="primary" onClick={() => address.set({ new: 'yes', case: undefined })}>
                  {t(addLabelKey)}
                </Button>
              )}
            </span>
          </div>
          {takesCases && !isAgency && me.zone === 'extranet' && <p className="note">{t('console.cases.ofParty')}</p>}
          {kind !== undefined && (
            <p className="note">
              {t('console.cases.oneKind')} <Link href={`/cases?view=${view}`}>{t('console.cases.allKinds')}</Link>
            </p>
          )}
          <PeriodNote month={month} fromMonth={fromMonth} />
          {view === 'waiting' && <BulkSteps organisationId={organisationId} rows={rows} />}
          <QueryBoundary request={{ ...request, data: request.data }}>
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
                <DataTable
                  label={t('console.cases.title')}
                  columns={columns}
                  rows={rows}
                  idOf={({ id }) => id}
                  openId={open}
                  onOpen={({ id, receivedBy, openAt }) =>
                    address.set({ case: id, openAt: isCounted ? receivedBy : openAt, new: undefined })
                  }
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
              title: t(addLabelKey),
              body: (
                <NewCasePane
                  organisationId={organisationId}
                  onOpened={(id) => address.set({ case: id, openAt: organisationId, new: undefined })}
                />
              ),
            }
          : open === undefined
            ? null
            : {
                key: open,
                title: t('console.cases.one'),
                body: <CaseDetailPane organisationId={address.get('openAt') ?? address.get('at') ?? organisationId} caseId={open} />,
              }
      }
      onClose={() => address.set({ case: undefined, openAt: undefined, new: undefined })}
    />
  )
}

/** Names the months of the figure that linked to the list. */
function PeriodNote({ month, fromMonth }: Record<'month' | 'fromMonth', string | undefined>) {
  const t = useT()
  const today = useToday()
  if (fromMonth === firstMonth) return <p className="note">{t(figureLabels.allTime)}</p>
  if (fromMonth === undefined) return month !== undefined && <p className="note">{t('console.cases.fromFigure', { month })}</p>
  return <p className="note">{t('console.cases.fromFigureRange', { from: fromMonth, month: month ?? today.slice(0, 7) })}</p>
}

interface CountLinksProps {
  organisationId: string
  /** The system whose count the user clicked on the Today page (今天). By default the office's first. */
  system: string | undefined
  chosen: (typeof views)[number] | undefined
}

/** The counts of one system at a time, so that they equal its figures on the overview pages. */
function CountLinks({ organisationId, system, chosen }: CountLinksProps) {
  const t = useT()
  const [, navigate] = useLocation()
  const systems = useOperation(countCases, { params: { organisationId } }).data?.systems ?? []
  const shown = systems.find(({ code }) => code === system) ?? systems[0]
  if (shown === undefined) return null
  const pathOf = (view: string, code: string) => `/cases?view=${view}&system=${code}&at=${organisationId}`
  return (
    <>
      <Select
        aria-label={t('console.cases.system')}
        prefix={t('console.cases.system')}
        value={shown.code}
        options={systems.map(({ code, words }) => ({ value: code, label: t(words) }))}
        popupMatchSelectWidth={false}
        onChange={(code) => navigate(pathOf(caseMeasureNames.find((view) => view === chosen) ?? 'open', code))}
      />
      {caseMeasureNames.map((view) => (
        <Link
          key={view}
          href={pathOf(view, shown.code)}
          title={t(caseMeasures[view].means)}
          aria-current={view === chosen && shown.code === system ? 'page' : undefined}
        >
          {t(caseMeasures[view].words)} <b>{shown.figures[view]}</b>
        </Link>
      ))}
    </>
  )
}

/** @param waiting true shows this office's deadline; false shows the deadline of the whole case */
function useColumns(waiting: boolean): ListColumn<Row>[] {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const queries = useQueryClient()
  const dueTitle = t(waiting ? 'console.cases.due' : 'console.cases.caseDue')
  return [
    { key: 'name', title: t('console.cases.name'), isBold: true, cell: ({ name }) => name || '—' },
    {
      key: 'what',
      title: t('console.cases.what'),
      cell: (row) => <CaseSummaryText row={row} />,
      value: (row) => summariseCase(queries, row),
    },
    { key: 'state', title: t('console.cases.state'), cell: ({ stateWords }) => localize(stateWords) },
    {
      key: 'due',
      title: dueTitle,
      exportAs: { [t('lists.submitted')]: ({ openedOn }) => openedOn, [dueTitle]: ({ due, time }) => [due, time].join(' ') },
      cell: ({ due, time }) => (due === null ? '—' : formatDeadline(due, time, language)),
      tone: ({ due, late }) => (due !== null && late ? 'late' : undefined),
    },
    { key: 'number', title: t('console.cases.number'), cell: ({ number }) => numberInParts(number), hideWhenNarrow: true },
  ]
}

interface BulkGroup {
  step: string
  stepWords: string
  what: string
  rows: readonly Row[]
}

/** Offers a bulk action when several cases wait for the same step. Lists the applicants' names for confirmation first. */
function BulkSteps({ organisationId, rows }: { organisationId: string; rows: readonly Row[] }) {
  const t = useT()
  const localize = useLocalize()
  const formatNames = useNameSummary(5)
  const toast = useToast()
  const taking = useAction(takeSteps)
  const [pendingGroup, setPendingGroup] = useState<BulkGroup>()
  const [batch, setBatch] = useState(newId)
  const [failures, setFailures] = useState<readonly { name: string; why: string }[]>([])
  const groups = Map.groupBy(rows, ({ procedure, state, bulk }) => `${procedure} ${state} ${bulk?.step}`)
  const bulkGroups = [...groups.values()].flatMap((group): BulkGroup[] => {
    const [first] = group
    if (first === undefined || first.bulk === null || group.length < 2) return []
    return [{ step: first.bulk.step, stepWords: localize(first.bulk.words), what: localize(first.words), rows: group }]
  })
  async function take({ step, stepWords, rows: chosen }: BulkGroup) {
    try {
      const { items } = await taking.run({
        params: { organisationId, batchId: batch },
        body: { step, answers: {}, cases: chosen.map(({ id, entries }) => ({ caseId: id, seen: entries })) },
      })
      const names = new Map(chosen.map(({ id, name }) => [id, name]))
      setFailures(items.flatMap(({ caseId, why }) => (why === null ? [] : [{ name: names.get(caseId) ?? '', why: localize(why) }])))
      toast(t('console.cases.doneMany', { step: stepWords, count: items.filter(({ done }) => done).length }))
      setBatch(newId())
      setPendingGroup(undefined)
    } catch {
      // The error is rendered below.
    }
  }
  if (bulkGroups.length === 0 && failures.length === 0) return null
  return (
    <div className="toolbar">
      {pendingGroup === undefined ? (
        bulkGroups.map((group) => (
          <Button key={`${group.what} ${group.step}`} onClick={() => setPendingGroup(group)}>
            {t('console.cases.together', { what: group.what, step: group.stepWords, count: group.rows.length })}
          </Button>
        ))
      ) : (
        <>
          <span className="quiet">{formatNames(pendingGroup.rows.map(({ name }) => name))}</span>
          <Button type="primary" loading={taking.busy} onClick={() => void take(pendingGroup)}>
            {t('console.cases.sure', { step: pendingGroup.stepWords, count: pendingGroup.rows.length })}
          </Button>
          <Button onClick={() => setPendingGroup(undefined)}>{t('console.cancel')}</Button>
        </>
      )}
      <FormError problem={taking.problem} />
      {failures.length > 0 && (
        <ul className="note" role="alert">
          {failures.map(({ name, why }) => (
            <li key={`${name} ${why}`}>
              {name}：{why}
            </li>
          ))}
        </ul>
      )}
    </div>
  )
}
