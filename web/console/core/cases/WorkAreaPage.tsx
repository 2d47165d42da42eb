/** Page for the procedures of one menu entry: a procedure selector, the cases, and a detail pane. */
import { type ComponentType, useState } from 'react'
import { Redirect, useLocation, useSearch } from 'wouter'
import { listCases } from '#contract/core/cases'
import { listProcedures } from '#contract/core/procedures'
import type { ReturnsOf } from '#contract/operation'
import { findCasePanel } from '../../../shared/core/cases/casePanels.ts'
import { useCanOpenCase } from '../../../shared/core/cases/useCanOpenCase.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Loading } from '../../../shared/states.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { type Audience, audienceOf, counters } from '../../ui/audience.ts'
import { casePageOf, isWorkOf, pageKinds } from '../../ui/casePages.ts'
import { pageAt, pathOf } from '../../ui/navigation.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { formatChoices, useChoiceFilters, useOptionFilter } from '../../ui/list/choiceFilters.ts'
import { useFirstMatches } from '../../ui/list/useFirstMatches.ts'
import { NewCaseForm } from './NewCaseForm.tsx'
import { CaseDetailPane } from './CaseDetailPane.tsx'
import { useLayoutColumns, useListLayout } from './listLayout.tsx'
import { useCreateLabel } from './createLabel.ts'
import './translations.ts'

type ProcedureSummary = ReturnsOf<typeof listProcedures>['items'][number]

/** These levels answer requests, ask for training and book visits. They send no requests, hold no classes and run no halls. */
const lowestLevels: readonly Audience[] = ['village', 'branch', ...counters]
const lowestLevelKinds: readonly string[] = ['info-answer', 'training-need', 'branch-visit']

/** Rendered above the open case. */
type Above = ComponentType<{ organisationId: string; caseId: string }> | undefined

/** @param only procedure codes; by default, those that casePages.ts assigns to the open page */
export function WorkAreaPage({ only, Above }: { only?: string | readonly string[]; Above?: Above }) {
  const page = pageAt(useLocation()[0]) ?? 'cases'
  const search = useSearch()
  const { post } = useSession()
  const request = useOperation(listProcedures, {})
  const isParty = usePermission()('read:organisation')
  const organisationId = post?.organisationId ?? ''
  const waiting = useOperation(listCases, { params: { organisationId }, query: { view: 'waiting', limit: 50 } }, { enabled: post !== null })
  if (waiting.isLoading) return <Loading />
  return (
    <QueryBoundary request={request}>
      {({ items }) => {
        // Links from before the pages were split name a procedure that is now on another page.
        const linked = items.find(({ code }) => code === new URLSearchParams(search).get('kind'))
        if (only === undefined && linked && casePageOf(linked) !== page)
          return <Redirect to={`${pathOf(casePageOf(linked), '')}?${search}`} replace />
        const isMain = ({ code }: ProcedureSummary) => code === pageKinds[page]?.[0]
        const kinds = items
          .filter((kind) =>
            only === undefined ? casePageOf(kind) === page && (isMain(kind) || isWorkOf(isParty, kind)) : [only].flat().includes(kind.code),
          )
          .sort((a, b) => Number(isMain(b)) - Number(isMain(a)))
        const first =
          kinds.find(({ code }) => waiting.data?.items.some(({ procedure }) => procedure === code)) ??
          kinds.find(({ code }) => lowestLevelKinds.includes(code) && lowestLevels.includes(audienceOf(post))) ??
          kinds.find(({ agencies }) => agencies && !isParty) ??
          kinds[0]
        return post === null ? null : (
          <ProcedureCases
            key={String(only ?? page)}
            organisationId={organisationId}
            kinds={kinds}
            opensOn={first?.code ?? ''}
            Above={Above}
          />
        )
      }}
    </QueryBoundary>
  )
}

interface ProcedureCasesProps {
  organisationId: string
  kinds: ProcedureSummary[]
  /** The initial procedure: one with a waiting case, or else one for agencies. It stays selected after the waiting case is handled. */
  opensOn: string
  Above: Above
}

function ProcedureCases({ organisationId, kinds, opensOn, Above }: ProcedureCasesProps) {
  const [usual] = useState(opensOn)
  const t = useT()
  const localize = useLocalize()
  const createLabel = useCreateLabel()
  const mayBegin = useCanOpenCase()
  const search = new URLSearchParams(useSearch())
  // The URL parameter `say.<key>=…` prefills that question in a new case.
  const prefills = [...search].filter(([name]) => name.startsWith('say.'))
  const kind = kinds.find(({ code }) => code === search.get('kind')) ?? kinds.find(({ code }) => code === usual)
  const layout = useListLayout(kind?.code ?? '')
  const optionFilter = useOptionFilter()
  const choiceFilters = useChoiceFilters(layout.fields)
  const dayField = layout.fields[layout.dayField ?? '']
  const dayName = dayField === undefined ? t('lists.submitted') : localize(dayField.short ?? dayField.words)
  const filters = useFilters({
    kind: {
      type: 'one of',
      label: t('console.cases.what'),
      options: kinds.map(({ code }) => code),
      nameOf: (code) => localize(kinds.find((each) => each.code === code)?.words ?? { zh: '', en: '' }),
      usual,
      spread: true,
      clears: [
        'case',
        'new',
        'about',
        'closed',
        'state',
        'from',
        'until',
        ...Object.keys(choiceFilters),
        ...prefills.map(([name]) => name),
      ],
    },
    view: {
      type: 'one of',
      label: t('console.cases.title'),
      options: ['all', 'waiting'],
      nameOf: (each) => t(`console.cases.view.${each as 'all'}`),
      usual: 'all',
    },
    q: { type: 'text', label: t('frame.search'), clears: ['case'] },
    state: optionFilter(t('console.cases.state'), layout.states),
    ...choiceFilters,
    from: { type: 'day', label: t('listFilters.from', { name: dayName }) },
    until: { type: 'day', label: t('listFilters.until', { name: dayName }) },
    // A figure links to its cases with this and `state`.
    closed: { type: 'given', label: t('console.cases.ofFigure'), words: t('console.cases.ofFigure'), clears: ['state'] },
  })
  const { kind: code, view, q, closed, state, from, until } = filters.chosen
  const narrowing = { q, closed, state, from, until, choices: formatChoices(filters) }
  const request = useFirstMatches(
    usePagedOperation(
      listCases,
      {
        params: { organisationId },
        query: { ...narrowing, view: view === 'waiting' ? 'waiting' : 'all', procedure: code, below: 'yes', table: 'yes', limit: 50 },
      },
      { enabled: code !== '' && !layout.isLoading },
    ),
  )
  const rows = request.data?.items ?? []
  const columns = useLayoutColumns(code, layout, rows)
  const officeOf = (caseId: string) => rows.find(({ id }) => id === caseId)?.openAt ?? organisationId
  if (kind === undefined) return null
  const begins = kind.begins === null ? kind.of === 'chosen' : mayBegin(kind)
  return (
    <ListPage
      label={localize(kind.words)}
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'listFilters.noMatch' : 'console.cases.noneYet')}
      columns={columns}
      idOf={({ id }) => id}
      adds={begins && { words: createLabel(kind) }}
      panes={{
        case: (caseId) => ({
          title: localize(kind.words),
          wide: findCasePanel(code) !== undefined && findCasePanel(code)?.narrow !== true,
          body: (
            <>
              {Above && <Above organisationId={officeOf(caseId)} caseId={caseId} />}
              <CaseDetailPane organisationId={officeOf(caseId)} caseId={caseId} />
            </>
          ),
        }),
        new: () => ({
          title: localize(kind.words),
          body: (
            <NewCaseForm
              organisationId={organisationId}
              procedure={code}
              about={filters.address.get('about')}
              texts={prefills.map(([name, text]) => [name.slice('say.'.length), text])}
              onOpened={(id) =>
                filters.address.set({ ...Object.fromEntries(prefills.map(([name]) => [name, undefined])), new: undefined, case: id })
              }
            />
          ),
        }),
      }}
    >
      <p className="toolbar quiet">{localize(kind.about)}</p>
    </ListPage>
  )
}

export const TransferCasesPage = () => <WorkAreaPage only="transfer" />
export const CaseListPage = () => <WorkAreaPage />
