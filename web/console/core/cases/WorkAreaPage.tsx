/** Page for the procedures of one work area: a procedure selector, the cases, and a detail pane. */
import { type ComponentType, useState } from 'react'
import { useLocation, useSearch } from 'wouter'
import { listCases } from '#contract/core/cases'
import { getProcedure, listProcedures } from '#contract/core/procedures'
import type { ReturnsOf } from '#contract/operation'
import { startCaseLabelKey } from '../../../shared/core/cases/membership.ts'
import type { Guide } from '../../../shared/core/cases/caseAnswers.ts'
import { useCanOpenCase } from '../../../shared/core/cases/useCanOpenCase.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { isWorkOf, kindPages } from '../../ui/casePages.ts'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { Column } from '../../ui/list/DataTable.tsx'
import { NewCaseForm } from './NewCaseForm.tsx'
import { CaseDetailPane } from './CaseDetailPane.tsx'
import { listedQuestionsOf, useCaseColumns } from './CaseTable.tsx'
import './translations.ts'

type Row = ReturnsOf<typeof listCases>['items'][number]
type ProcedureSummary = ReturnsOf<typeof listProcedures>['items'][number]
export type WorkArea = ProcedureSummary['area']

/** Rendered above the open case. */
type Above = ComponentType<{ organisationId: string; caseId: string }> | undefined

/** @param only procedure codes, for procedures that have their own page */
export function WorkAreaPage({ area, only, Above }: { area?: WorkArea; only?: string | readonly string[]; Above?: Above }) {
  const { post } = useSession()
  const request = useOperation(listProcedures, {})
  const isParty = usePermission()('read:organisation')
  const organisationId = post?.organisationId ?? ''
  const waiting = useOperation(listCases, { params: { organisationId }, query: { view: 'waiting', limit: 50 } }, { enabled: post !== null })
  if (waiting.isLoading) return null
  return (
    <QueryBoundary request={request}>
      {({ items }) => {
        const kinds = items.filter(
          (kind) => [only].flat().includes(kind.code) || (kind.area === area && !(kind.code in kindPages) && isWorkOf(isParty, kind)),
        )
        const first =
          kinds.find(({ code }) => waiting.data?.items.some(({ procedure }) => procedure === code)) ??
          kinds.find(({ agencies }) => agencies && !isParty) ??
          kinds[0]
        return post === null ? null : (
          <ProcedureCases
            key={area ?? String(only)}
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
  const mayBegin = useCanOpenCase()
  const search = new URLSearchParams(useSearch())
  // The URL parameter `say.<key>=…` prefills that question in a new case.
  const prefills = [...search].filter(([name]) => name.startsWith('say.'))
  const kind = kinds.find(({ code }) => code === search.get('kind')) ?? kinds.find(({ code }) => code === usual)
  const filters = useFilters({
    kind: {
      type: 'one of',
      label: t('console.cases.what'),
      options: kinds.filter(({ group }) => group?.zh === kind?.group?.zh).map(({ code }) => code),
      nameOf: (code) => localize(kinds.find((each) => each.code === code)?.words ?? { zh: '', en: '' }),
      usual,
      spread: true,
      clears: ['case', 'new', 'about', ...prefills.map(([name]) => name)],
    },
    view: {
      type: 'one of',
      label: t('console.cases.title'),
      options: ['all', 'waiting'],
      nameOf: (each) => t(`console.cases.view.${each as 'all'}`),
      usual: 'all',
    },
  })
  const { kind: code, view } = filters.chosen
  const guide = useOperation(getProcedure, { params: { code }, query: {} }, { enabled: code !== '' }).data
  const request = usePagedOperation(
    listCases,
    { params: { organisationId }, query: { view: view === 'waiting' ? 'waiting' : 'all', procedure: code, limit: 50 } },
    { enabled: code !== '' },
  )
  const columns = useColumns(guide, request.data?.items.some(({ name }) => name !== '') === true)
  if (kind === undefined) return null
  const begins = kind.begins === null ? kind.of === 'chosen' : mayBegin(kind)
  return (
    <ListPage
      above={<GroupTabs kinds={kinds} open={kind} />}
      label={localize(kind.words)}
      filters={filters}
      request={request}
      empty={t('console.cases.noneYet')}
      columns={columns}
      idOf={({ id }) => id}
      adds={begins && { words: t(startCaseLabelKey(kind.code) ?? 'console.cases.add') }}
      panes={{
        case: (caseId) => ({
          title: localize(kind.words),
          body: (
            <>
              {Above && <Above organisationId={organisationId} caseId={caseId} />}
              <CaseDetailPane organisationId={organisationId} caseId={caseId} />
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

/** Renders a tab for each group of procedures, if there are several groups. */
function GroupTabs({ kinds, open }: { kinds: ProcedureSummary[]; open: ProcedureSummary }) {
  const t = useT()
  const localize = useLocalize()
  const [path] = useLocation()
  const firsts = kinds.filter((kind) => kind === kinds.find(({ group }) => group?.zh === kind.group?.zh))
  const links = firsts.map(({ code, group }) => ({
    key: code,
    href: `${path}?kind=${code}`,
    name: group === undefined ? t('console.cases.everyday') : localize(group),
    current: group?.zh === open.group?.zh,
  }))
  return links.length < 2 ? null : <TabLinks className="tabs" label={t('console.cases.what')} links={links} />
}

/** @param named whether the cases are about people and need a name column */
function useColumns(guide: Guide | undefined, named: boolean): Column<Row>[] {
  const t = useT()
  const answerColumns = useCaseColumns(guide)
  return named && !listedQuestionsOf(guide).some(([, { type }]) => type === 'member')
    ? [{ key: 'name', title: t('console.cases.name'), cell: ({ name }) => <b>{name || '—'}</b> }, ...answerColumns]
    : answerColumns
}

export const TransferCasesPage = () => <WorkAreaPage only="transfer" />
export const ElectionCasesPage = () => <WorkAreaPage only="election" />
export const MembershipCasesPage = () => <WorkAreaPage area="membership" />
export const EducationCasesPage = () => <WorkAreaPage area="education" />
export const GovernanceCasesPage = () => <WorkAreaPage area="governance" />
export const TalentCasesPage = () => <WorkAreaPage area="talent" />
export const DataCasesPage = () => <WorkAreaPage area="data" />
