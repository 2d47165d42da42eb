import { Button } from 'antd'
import type { ReactNode } from 'react'
import { dutyStates, listDuties, summariseDuties } from '#contract/party-life/duties'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { periodInYear } from '../../../shared/period.ts'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'
import { useRuleName } from '../../../shared/party-life/duties/ruleName.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useAddress } from '../../ui/address.ts'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { pageTitle } from '../../ui/navigation.ts'
import { useDutyColumns } from './columns.tsx'
import { DutyPane } from './DutyPane.tsx'
import { Summary } from './Summary.tsx'
import { ToHelp } from './ToHelp.tsx'

const nothingChosen = { state: undefined, rule: undefined, period: undefined, from: undefined, until: undefined, duty: undefined }

/** Lists the duties (应办事项) that the rules give this organisation and its subtree, each with its reason. */
export function DutiesPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const address = useAddress()
  // A superior first sees the organisations that need help, unless the URL filters for specific duties.
  const helping =
    organisation.children > 0 && ['view', 'state', 'rule', 'duty', 'from', 'until'].every((name) => address.get(name) === undefined)
  const other = organisation.children > 0 && (
    <Button aria-pressed={helping} onClick={() => address.set({ ...nothingChosen, view: helping ? 'all' : undefined })}>
      {t(helping ? 'console.duties.toAll' : 'console.duties.toHelp')}
    </Button>
  )
  if (!helping) return <Duties organisation={organisation} other={other} />
  return <SplitView list={<ToHelp organisationId={organisation.id} other={other} />} record={null} onClose={() => {}} />
}

function Duties({ organisation, other }: { organisation: Organisation; other: ReactNode }) {
  const t = useT()
  const nameOfRule = useRuleName()
  const params = { organisationId: organisation.id }
  const summary = useOperation(summariseDuties, { params })
  const rules = summary.data?.items ?? []
  // A link may name a rule that has no duty at present.
  const linked = useAddress().get('rule')
  const filters = useFilters({
    reach: {
      type: 'one of',
      label: t('console.duties.reach'),
      usual: organisation.children > 0 ? 'below' : 'own',
      options: ['own', 'below'],
      nameOf: (each) => t(dynamicKey(`console.duties.${each}`)),
    },
    state: {
      type: 'one of',
      label: t('console.duties.state'),
      none: t('console.duties.anyState'),
      options: dutyStates,
    },
    rule: {
      type: 'one of',
      label: t('console.duties.rule'),
      none: t('console.duties.anyRule'),
      options: [...new Set([...(linked ? [linked] : []), ...rules.map((rule) => rule.ruleId)])],
      nameOf: (id) => rules.filter((rule) => rule.ruleId === id).map(nameOfRule)[0] ?? id,
    },
    period: {
      type: 'one of',
      label: t('console.duties.period'),
      none: t('console.duties.anyPeriod'),
      options: [...new Set(rules.map(({ period }) => period))],
      nameOf: (period) => (period === '-' ? t('console.duties.standing') : periodInYear(period, t)),
    },
    from: { type: 'day', label: t('console.from') },
    until: { type: 'day', label: t('console.until') },
  })
  const { rule: ruleId, ...chosen } = filters.chosen
  const request = usePagedOperation(listDuties, { params, query: { ...chosen, ruleId, limit: 100 } })
  const rows = request.data?.items.filter((row) => chosen.state !== undefined || row.state !== 'NOT_APPLICABLE')
  const columns = useDutyColumns(chosen.reach === 'below')
  return (
    <ListPage
      label={t(pageTitle('duties'))}
      above={
        <QueryBoundary asked={summary}>
          {({ items }) => (
            <Summary
              items={items}
              chosen={{ ruleId, ...chosen }}
              onChoose={(next) => filters.address.set({ ...nothingChosen, view: 'all', reach: undefined, ...next })}
            />
          )}
        </QueryBoundary>
      }
      filters={filters}
      asked={{ ...request, data: rows && { items: rows } }}
      empty={t(filters.narrowed ? 'console.duties.noneFound' : 'console.duties.empty')}
      columns={columns}
      idOf={keyOf}
      renderActs={() => other}
      beside={{
        duty(key) {
          const open = rows?.find((row) => keyOf(row) === key)
          return open && { title: nameOfRule(open), body: <DutyPane duty={open} selectedId={organisation.id} /> }
        },
      }}
    />
  )
}

const keyOf = (row: { organisationId: string; ruleId: string; period: string }) => `${row.organisationId}~${row.ruleId}~${row.period}`
