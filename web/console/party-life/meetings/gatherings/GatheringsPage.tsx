import { useLocation } from 'wouter'
import { gatheringStates, listGatherings, segmentKinds } from '#contract/party-life/meetings'
import { isCommittee } from '#contract/roles'
import { dynamicKey, useT } from '../../../../shared/i18n.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { pathTo, pathToGathering, useUrlState, useRememberFilters } from '../../../ui/urls.ts'
import { pageTitle } from '../../../ui/navigation.ts'
import { usePermission } from '../../../ui/permissions.ts'
import { QueryTable } from '../../../ui/list/QueryTable.tsx'
import { ListToolbar } from '../../../ui/list/ListPage.tsx'
import { ImportButton } from '../../../administration/imports/ImportButton.tsx'
import { ExportListButton } from '../../../ui/list/ExportListButton.tsx'
import { useFilters } from '../../../ui/list/filters.tsx'
import type { Organisation } from '../../../directory/organisations/organisation/organisation.ts'
import { Calendar } from './Calendar.tsx'
import { useGatheringColumns } from './columns.tsx'

/** Kinds of organisation that hold their own gatherings, in addition to committees. */
const kindsWithGatherings = ['BRANCH', 'JOINT_BRANCH', 'TEMP_BRANCH', 'FLOATING_ORG', 'GENERAL_BRANCH']

/** Passes the chosen day and the list's kind to the plan form. */
function planSearch(day: string | undefined, kind: string | undefined): string {
  const search = new URLSearchParams({ ...(day && { day }), ...(kind && { kind }) }).toString()
  return search === '' ? '' : `?${search}`
}

/** Shows gatherings (会议和活动) as a month calendar or a filtered list. */
export function GatheringsPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  const [, navigate] = useLocation()
  useRememberFilters(pathTo(organisation.id, 'gatherings'))
  const address = useUrlState()
  const isListView = address.get('view') === 'list'
  const heldUntil = address.get('heldUntil')
  const heldWords = `${t('console.gatherings.heldIn')} ${[...new Set([address.get('heldIn'), heldUntil])].filter(Boolean).join(' ~ ')}`
  const filters = useFilters({
    view: {
      type: 'one of',
      label: t('console.gatherings.view'),
      usual: 'calendar',
      spread: true,
      options: ['calendar', 'list'],
      nameOf: (each) => t(dynamicKey(`console.gatherings.${each}`)),
      clears: ['day'],
    },
    q: { type: 'text', label: t('console.gatherings.search') },
    kind: {
      type: 'one of',
      label: t('console.gatherings.kind'),
      none: t('console.gatherings.anyKind'),
      options: ['REQUIRED', ...segmentKinds],
      nameOf: (each) =>
        t(each === 'REQUIRED' ? 'console.gatherings.requiredKinds' : segmentKinds.words[each as (typeof segmentKinds)[number]]),
    },
    state: {
      type: 'one of',
      label: t('console.gatherings.state'),
      none: t('console.gatherings.anyState'),
      options: [...gatheringStates, ...(isListView ? (['ON_RECORD'] as const) : [])],
      nameOf: (each) =>
        t(each === 'ON_RECORD' ? 'console.gatherings.onRecord' : gatheringStates.words[each as (typeof gatheringStates)[number]]),
    },
    ...(isListView && {
      from: { type: 'day', label: t('console.from') },
      until: { type: 'day', label: t('console.until') },
      heldIn: { type: 'given', label: t('console.gatherings.heldIn'), words: heldWords, clears: ['heldUntil'] },
    }),
  })
  const { view: _view, ...chosen } = filters.chosen
  const request = usePagedOperation(
    listGatherings,
    { params: { organisationId: organisation.id }, query: { ...chosen, heldUntil, limit: 100 } },
    { enabled: isListView },
  )
  const columns = useGatheringColumns(organisation.children > 0)
  const mayPlan = may('write:gathering', organisation.id) && (kindsWithGatherings.includes(organisation.kind) || isCommittee(organisation))
  const plan = (day?: string) =>
    navigate(`${pathTo(organisation.id, 'gatherings')}/${organisation.id}/new${planSearch(day, address.get('kind'))}`)
  return (
    <div className="page">
      <ListToolbar
        request={request}
        filters={filters}
        acts={
          isListView && (
            <>
              <ImportButton kind="meetings" organisationId={organisation.id} />
              <ExportListButton label={t(pageTitle('gatherings'))} request={request} columns={columns} idOf={(row) => row.id} />
            </>
          )
        }
        main={mayPlan && { words: t('console.gatherings.plan'), onConfirm: () => plan() }}
      />
      {isListView ? (
        <QueryTable
          request={request}
          empty={t(`console.gatherings.${filters.narrowed ? 'noneFound' : mayPlan ? 'empty' : 'emptyReader'}`)}
          label={t(pageTitle('gatherings'))}
          columns={columns}
          idOf={(row) => row.id}
          onOpen={(row) => navigate(pathToGathering(organisation.id, row))}
        />
      ) : (
        <Calendar
          organisation={organisation}
          filter={{ ...chosen, state: gatheringStates.find((each) => each === chosen.state) }}
          onPlan={mayPlan ? plan : undefined}
        />
      )}
    </div>
  )
}
