import type { ReactElement } from 'react'
import { listChildOrganisations, organisationKinds } from '#contract/directory/organisations'
import { electingKinds, listTerms, termStatuses, termViews } from '#contract/membership/elections'
import type { ReturnsOf } from '#contract/operation'
import { formatDate } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'
import { CaseDetailPane } from '../../core/cases/CaseDetailPane.tsx'
import { OrganisationPane } from '../../portal/overview/OrganisationTreeTable.tsx'
import { KeyFigures } from '../../ui/KeyFigures.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { Tone } from '../../ui/list/StatusBadge.tsx'
import { statusCell } from '../../ui/list/renderCell.tsx'
import '../../portal/overview/translations.ts'

type Row = ReturnsOf<typeof listTerms>['items'][number]

const tones: Record<Row['status'], Tone> = { ENDED: 'late', ENDING: 'wait', IN_OFFICE: 'ok', EXEMPT: 'calm', NONE: 'calm' }

/** The id names the case too, so that its pane stays open after the last step removes the row. */
const idOf = ({ id, election }: Row): string => (election === null ? id : `${election.openAt}_${election.caseId}`)

/** The terms in an organisation's subtree. A row opens its election, or else the organisation's committee. */
export function TermList({ organisationId }: { organisationId: string }): ReactElement {
  const t = useT()
  const children = useOperation(listChildOrganisations, { params: { organisationId }, query: {} }).data?.items ?? []
  const filters = useFilters({
    name: { type: 'text', label: t('terms.search') },
    at: {
      type: 'one of',
      label: t('terms.unit'),
      none: t('terms.allUnits'),
      options: children.map(({ id }) => id),
      nameOf: (id) => children.find((each) => each.id === id)?.shortName ?? '',
    },
    type: {
      type: 'one of',
      label: t('overview.list.kind'),
      none: t('terms.allKinds'),
      options: electingKinds,
      nameOf: (each) => t(organisationKinds.words[each as Row['kind']]),
    },
    endsBy: { type: 'day', label: t('terms.endsBy') },
  })
  const { name: q, at = organisationId, type: kind, endsBy } = filters.chosen
  const view = termViews.find((each) => each === filters.address.get('terms')) ?? 'CURRENT'
  const request = usePagedOperation(listTerms, { params: { organisationId: at }, query: { view, q, kind, endsBy, limit: 100 } })
  const totals = request.data?.pages[0]?.totals
  const columns = useColumns()
  return (
    <ListPage
      label={t('terms.title')}
      filters={filters}
      request={request}
      empty={t('terms.empty')}
      columns={columns}
      idOf={idOf}
      above={
        <KeyFigures
          figures={termViews.map((each) => ({
            title: t(termViews.words[each]),
            value: totals?.[each] ?? null,
            isPressed: each === view,
            onClick: () => filters.address.set({ terms: each }),
          }))}
        />
      }
      panes={{
        open: (id) => {
          const [openAt = '', caseId] = id.split('_')
          return caseId === undefined
            ? { title: t('overview.tree.details'), body: <OrganisationPane organisationId={id} /> }
            : { title: t('terms.election'), wide: true, body: <CaseDetailPane organisationId={openAt} caseId={caseId} /> }
        },
      }}
    />
  )
}

function useColumns(): ListColumn<Row>[] {
  const t = useT()
  const language = useLanguage()
  return [
    { key: 'name', title: t('overview.list.name'), isBold: true, cell: ({ name }) => placeName(name) },
    { key: 'trail', title: t('overview.list.superiors'), cell: ({ trail }) => placeName(trail, 'short') || '—', hideWhenNarrow: true },
    {
      key: 'status',
      title: t('terms.status'),
      cell: ({ status }) => t(termStatuses.words[status]),
      tone: ({ status }) => tones[status],
    },
    { key: 'seq', title: t('terms.seq'), cell: ({ seq }) => (seq === null ? '—' : t('terms.nth', { seq })), hideWhenNarrow: true },
    {
      key: 'end',
      title: t('terms.endOn'),
      cell: ({ endOn, isExtended }) => (endOn === null ? '—' : `${formatDate(endOn, language)}${isExtended ? t('terms.extended') : ''}`),
    },
    {
      key: 'stage',
      title: t('terms.stage'),
      ...statusCell(({ election, status }) => {
        if (election !== null) return ['accent', t(election.stage)]
        return [undefined, status === 'ENDING' || status === 'ENDED' ? t(termViews.words.NOT_STARTED) : '—']
      }),
    },
  ]
}
