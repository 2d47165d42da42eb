/** The filters of the duty list, and the request that they describe. */
import { formatPeriod } from '#contract/data/figures'
import { listMonths } from '#contract/data/periods'
import { listChildOrganisations } from '#contract/directory/organisations'
import type { QueryOf } from '#contract/operation'
import { dutyStates, toRecordLabel } from '#contract/party-life/duties'
import { segmentKinds } from '#contract/party-life/meetings'
import { countDuties } from '#contract/party-life/supervision'
import type { Words } from '#contract/vocabulary'
import { firstDutyDay, gatheringKinds } from '#rules'
import { dynamicKey, useLanguage, useT } from '../../../shared/i18n.ts'
import { dutyName } from '../../../shared/party-life/duties/ruleName.ts'
import { periodNameWithYear } from '../../../shared/period.ts'
import { useOperation } from '../../../shared/query.ts'
import { isBranch, type Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { useToday } from '../../ui/field/today.ts'
import { type Filters, useFilters } from '../../ui/list/filters.tsx'
import { type UrlState, useUrlState } from '../../ui/urls.ts'

interface DutyFilters {
  filters: Filters
  params: { organisationId: string }
  query: QueryOf<typeof countDuties>
  /** The chosen period in words. */
  periodLabel: string
}

const monthPattern = /^\d{4}-(0[1-9]|1[0-2])$/
const quarterOf = (month: string): string => `${month.slice(0, 4)}-Q${Math.ceil(Number(month.slice(5)) / 3)}`
const isPeriod = (value: string | undefined): value is string =>
  monthPattern.test(value ?? '') || /^(all|-|\d{4}(-Q[1-4])?)$/.test(value ?? '')

/** This month, unless a link names another period, all periods (`view=all`), a date range or the duties to remind of. */
function getDefaultPeriod(address: UrlState, today: string): string {
  const isOpenEnded = ['view', 'from', 'until', 'remind'].some((name) => address.get(name) !== undefined)
  return [address.get('endsIn'), address.get('period')].find(isPeriod) ?? (isOpenEnded ? 'all' : today.slice(0, 7))
}

export function useDutyFilters(organisation: Organisation): DutyFilters {
  const t = useT()
  const language = useLanguage()
  const today = useToday()
  const address = useUrlState()
  const scope = { organisationId: organisation.id }
  const hasUnits = organisation.children > 0 && !isBranch(organisation)
  const units = useOperation(listChildOrganisations, { params: scope, query: {} }, { enabled: hasUnits }).data?.items ?? []
  const usual = getDefaultPeriod(address, today)
  const when = [address.get('when')].find(isPeriod) ?? usual
  // As in the overview, a month includes the quarterly and yearly duties that end in it.
  const endsUntil = when === address.get('endsIn') ? monthPattern.exec(address.get('endsUntil') ?? '')?.[0] : undefined
  const time =
    when === 'all' ? {} : monthPattern.test(when) && when !== address.get('period') ? { endsIn: when, endsUntil } : { period: when }
  const reach = hasUnits && address.get('reach') !== 'own' ? 'below' : 'own'
  const rules = useOperation(countDuties, { params: scope, query: { ...time, reach } }, { keep: true }).data?.items ?? []
  const months = listMonths({ from: firstDutyDay(today).slice(0, 7), until: today.slice(0, 7) }).toReversed()
  const periods = [...months, ...months.map(quarterOf), ...months.map((month) => month.slice(0, 4))]
  function nameOfPeriod(period: string): string {
    if (period === when && endsUntil !== undefined) return formatPeriod({ from: when, until: endsUntil }, language)
    return period === 'all' ? t('console.duties.anyPeriod') : period === '-' ? t('console.duties.standing') : periodNameWithYear(period, t)
  }
  const stateLabels: Partial<Record<string, Words>> = { ...dutyStates.words, TO_RECORD: toRecordLabel }
  // A link may name a rule that has no duty in this period.
  const linkedRule = address.get('rule')
  const filters = useFilters({
    keyword: { type: 'text', label: t('console.duties.search') },
    when: {
      type: 'one of',
      label: t('console.duties.period'),
      usual,
      options: [...new Set([...periods, usual, when, '-', 'all'])],
      nameOf: nameOfPeriod,
    },
    rule: {
      type: 'one of',
      label: t('console.duties.rule'),
      none: t('console.duties.anyRule'),
      options: [...new Set([...rules.map(({ ruleId }) => ruleId), ...(linkedRule ? [linkedRule] : [])])],
      nameOf: (id) => rules.filter(({ ruleId }) => ruleId === id).map((rule) => dutyName(rule, t))[0] ?? nameOfAbsentRule(id),
    },
    state: {
      type: 'one of',
      label: t('console.duties.state'),
      none: t('console.duties.anyState'),
      options: ['UNMET', 'DONE', 'ASKED', 'TO_RECORD', ...dutyStates],
      nameOf: (state) => t(stateLabels[state] ?? dynamicKey(`console.duties.groups.${state}`)),
    },
    unit: {
      type: 'one of',
      label: t('console.duties.unit'),
      none: t('console.duties.anyUnit'),
      options: [organisation.id, ...units.map(({ id }) => id)],
      nameOf: (id) => units.find((unit) => unit.id === id)?.shortName ?? t('console.duties.own'),
      clears: ['reach'],
    },
    reminded: {
      type: 'one of',
      label: t('console.duties.reminder'),
      none: t('console.duties.anyReminder'),
      options: ['false', 'true'],
      nameOf: (value) => t(value === 'true' ? 'console.duties.reminded' : 'console.duties.notReminded'),
    },
    remind: { type: 'given', label: t('console.duties.toRemind'), words: t('console.duties.remindOnly') },
    reach: { type: 'given', label: t('console.duties.reach'), words: t(`console.duties.${reach}`) },
    from: { type: 'given', label: t('console.duties.dueFrom'), words: `${t('console.duties.dueFrom')} ${address.get('from')}` },
    until: { type: 'given', label: t('console.duties.startedBy'), words: `${t('console.duties.startedBy')} ${address.get('until')}` },
  })
  function nameOfAbsentRule(ruleId: string): string {
    return dutyName(
      { ruleName: t('console.duties.otherRule'), kind: segmentKinds.find((kind) => gatheringKinds[kind].duty?.ruleId === ruleId) ?? null },
      t,
    )
  }
  const { keyword: q, rule: ruleId, state, unit, reminded, remind, from, until } = filters.chosen
  const { unit: _unit, ...withoutUnit } = filters.all
  return {
    filters: hasUnits ? filters : { ...filters, all: withoutUnit },
    params: { organisationId: unit ?? organisation.id },
    query: {
      ...time,
      reach: unit === organisation.id ? 'own' : reach,
      q,
      ruleId,
      state: state === 'DUE_SOON' ? 'ENDING_SOON' : state,
      reminded,
      from,
      until,
      ...(remind && { toRemind: 'true' }),
    },
    periodLabel: nameOfPeriod(when),
  }
}
