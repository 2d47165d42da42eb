import { Button } from 'antd'
import type { ReactElement, ReactNode } from 'react'
import { listDuties } from '#contract/party-life/duties'
import { countDuties } from '#contract/party-life/supervision'
import { useT } from '../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'
import { dutyName, useRuleName } from '../../../shared/party-life/duties/ruleName.ts'
import { useUrlState } from '../../ui/urls.ts'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { SelectionBar } from '../../ui/list/SelectionBar.tsx'
import { useSelection } from '../../ui/list/useSelection.ts'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { pageTitle } from '../../ui/navigation.ts'
import { usePermission } from '../../ui/permissions.ts'
import { type Duty, keyOf, useDutyColumns } from './columns.tsx'
import { DutyPane } from './DutyPane.tsx'
import { DutySummary, sumCounts } from './DutySummary.tsx'
import { NeedsHelpList } from './NeedsHelpList.tsx'
import { RemindButton } from './RemindButton.tsx'
import { useDutyFilters } from './useDutyFilters.ts'

/** Lists the duties (应办事项) that the rules give this organisation and its subtree, each with its reason. */
export function DutiesPage({ organisation }: { organisation: Organisation }): ReactElement {
  const t = useT()
  const address = useUrlState()
  const isHelpView = organisation.children > 0 && address.get('view') === 'help'
  const viewToggle = organisation.children > 0 && (
    <Button onClick={() => address.set({ duty: undefined, view: isHelpView ? undefined : 'help' })}>
      {t(isHelpView ? 'console.duties.toAll' : 'console.duties.toHelp')}
    </Button>
  )
  if (!isHelpView) return <DutyList organisation={organisation} other={viewToggle} />
  return <SplitView list={<NeedsHelpList organisationId={organisation.id} other={viewToggle} />} record={null} onClose={() => {}} />
}

function DutyList({ organisation, other }: { organisation: Organisation; other: ReactNode }): ReactElement {
  const t = useT()
  const nameOfRule = useRuleName()
  const canRemind = usePermission()('remind:duty') && organisation.dissolvedOn === null
  const { filters, params, query, periodLabel } = useDutyFilters(organisation)
  const state = query.state ?? 'APPLICABLE'
  const request = usePagedOperation(listDuties, { params, query: { ...query, state, order: query.toRemind && 'urgency', limit: 100 } })
  const counts = useOperation(countDuties, { params, query: { ...query, state: undefined } }).data?.items
  const columns = useDutyColumns(query.reach === 'below')
  const selection = useSelection<Duty>({
    request,
    idOf: keyOf,
    nameOf: (row) => `${row.organisationName} ${dutyName(row, t)}`,
    total: counts && sumCounts(counts, state),
  })
  return (
    <ListPage<Duty, 'duty'>
      label={t(pageTitle('duties'))}
      above={
        query.toRemind ? (
          <p className="note">{t('console.duties.remindNote')}</p>
        ) : (
          <DutySummary
            counts={counts}
            periodLabel={periodLabel}
            chosen={query.state}
            onChoose={(next) => filters.address.set({ state: next })}
          />
        )
      }
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'console.duties.noneFound' : 'console.duties.empty')}
      columns={columns}
      idOf={keyOf}
      selection={canRemind ? selection : undefined}
      renderActions={() => other}
      panes={{
        duty(key) {
          const open = request.data?.items.find((row) => keyOf(row) === key)
          return open && { title: nameOfRule(open), body: <DutyPane duty={open} selectedId={organisation.id} /> }
        },
      }}
    >
      {canRemind && (
        <SelectionBar selection={selection}>
          <RemindButton organisationId={organisation.id} selection={selection} />
        </SelectionBar>
      )}
    </ListPage>
  )
}
