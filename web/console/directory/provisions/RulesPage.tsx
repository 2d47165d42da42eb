/** Rules (制度规则配置): the values in effect here today, and the overrides of this province, prefecture or county. */
import { listRules } from '#contract/directory/provisions'
import { formatRuleParameters } from '#rules'
import { containsText } from '#search'
import { formatDate } from '../../../shared/dates.ts'
import { dynamicKey, useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { type ListColumn } from '../../ui/list/DataTable.tsx'
import { pageTitle } from '../../ui/navigation.ts'
import type { Organisation } from '../organisations/organisation/organisation.ts'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { statusCell } from '../../ui/list/renderCell.tsx'
import { ConfirmListed, isUnconfirmed } from './Defaults.tsx'
import { RuleRecord, type EffectiveRule } from './RuleRecord.tsx'

export function RulesPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const columns = useRuleColumns()
  const request = useOperation(listRules, { params: { organisationId: organisation.id } })
  const filters = useFilters({
    words: { type: 'text', label: t('console.rules.search') },
    which: {
      type: 'one of',
      label: t('console.rules.which'),
      usual: 'open',
      options: ['open', 'unconfirmed', 'own', 'all'],
      nameOf: (each) => t(each === 'unconfirmed' ? 'ruleDefaults.unconfirmed' : dynamicKey(`console.rules.show.${each}`)),
    },
  })
  const { which, words = '' } = filters.chosen
  const items = request.data?.items.filter(
    (rule) =>
      ({ all: true, open: rule.configurable, own: rule.provisions.length > 0, unconfirmed: isUnconfirmed(rule) })[which] &&
      containsText(`${rule.id} ${rule.name} ${rule.citation}`, words),
  )
  return (
    <ListPage
      label={t(pageTitle('rules'))}
      filters={filters}
      note={t('console.rules.note')}
      totals={request.data && t('ruleDefaults.count', { count: request.data.items.filter(isUnconfirmed).length })}
      renderActions={() => which === 'unconfirmed' && <ConfirmListed organisation={organisation} rules={items ?? []} />}
      request={{ ...request, data: items && { items } }}
      empty={t(which === 'own' && words === '' ? 'console.rules.noneOwn' : 'console.rules.notFound')}
      columns={columns}
      idOf={({ id }) => id}
      panes={{
        rule(ruleId) {
          const rule = request.data?.items.find(({ id }) => id === ruleId)
          return rule && { title: rule.name, body: <RuleRecord organisation={organisation} rule={rule} /> }
        },
      }}
    />
  )
}

function useRuleColumns(): ListColumn<EffectiveRule>[] {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  return [
    { key: 'name', title: t('console.rule.name'), isBold: true, cell: ({ name }) => name },
    { key: 'says', title: t('console.rules.says'), cell: ({ params }) => localize(formatRuleParameters(params)) || '—' },
    { key: 'source', title: t('console.rule.citation'), cell: ({ citation }) => citation, hideWhenNarrow: true },
    {
      key: 'own',
      title: t('console.rules.provisions'),
      ...statusCell((rule) => {
        const [latest] = rule.provisions
        if (isUnconfirmed(rule)) return ['wait', t('ruleDefaults.unconfirmed')]
        if (rule.defaultReason !== null) return ['ok', t('ruleDefaults.confirmed')]
        if (latest === undefined) return [undefined, t(rule.configurable ? 'console.rules.open' : 'console.rules.fixed')]
        const values = { area: latest.areaName, day: formatDate(latest.from, language) }
        return latest.params === null ? ['calm', t('console.rules.givenBack', values)] : ['accent', t('console.rules.laidDown', values)]
      }),
    },
  ]
}
