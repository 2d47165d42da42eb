/** 预警管理: active warnings, ended warnings and the jurisdiction's rules. */
import type { ReactElement } from 'react'
import { type IncidentLevel, incidentLevels } from '#contract/command/alarms'
import { getJurisdiction } from '#contract/command/jurisdictions'
import {
  listWarningRules,
  listWarnings,
  type Warning,
  warningEndReasons,
  warningIndicators,
  warningScopes,
  warningStates,
} from '#contract/command/warnings'
import { containsText } from '#search'
import { ActionPanel } from '../../../shared/command/actions/ActionPanel.tsx'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { translate, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { newIdFor } from '../../../shared/form/draft.ts'
import { dateTimeText } from '../../ui/dates.ts'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'
import { useUrlState } from '../../ui/urls.ts'
import { RuleForm } from './RuleForm.tsx'

const views = [...warningStates, 'RULES'] as const
const tones = { I: 'bad', II: 'bad', III: 'late', IV: 'wait', ROUTINE: 'calm' } as const
const refresh = { refetchInterval: 30_000 }

const viewFilter = () =>
  ({
    type: 'one of',
    label: translate('warnings.view'),
    options: views,
    nameOf: (view: (typeof views)[number]) => translate(view === 'RULES' ? 'warnings.rules' : warningStates.words[view]),
    usual: 'ACTIVE',
    spread: true,
    clears: ['warning', 'rule', 'new'],
  }) as const

const levelColumn = (): ListColumn<{ level: IncidentLevel }> => ({
  key: 'level',
  title: translate('warnings.level'),
  cell: ({ level }) => translate(incidentLevels.words[level]),
  tone: ({ level }) => tones[level],
})

export function WarningsPage(): ReactElement {
  return useUrlState().get('view') === 'RULES' ? <Rules /> : <Warnings />
}

function Warnings(): ReactElement {
  const t = useT()
  const filters = useFilters({
    view: viewFilter(),
    q: { type: 'text', label: t('warnings.search') },
    level: { type: 'one of', label: t('warnings.level'), options: incidentLevels, none: t('warnings.allLevels') },
    areaCode: { type: 'given', label: t('warnings.area'), words: t('warnings.area') },
  })
  const { view, ...query } = filters.chosen
  const state = view === 'ENDED' ? view : 'ACTIVE'
  const request = useList(listWarnings, { query: { ...query, state } }, refresh)
  const openId = filters.address.get('warning')
  const endColumns: ListColumn<Warning>[] = [
    { key: 'endedAt', title: t('warnings.endedAt'), cell: ({ endedAt }) => dateTimeText(endedAt) },
    { key: 'endReason', title: t('warnings.endReason'), cell: ({ endReason }) => endReason && t(warningEndReasons.words[endReason]) },
  ]
  return (
    <>
      <ListPage<Warning, 'warning'>
        label={t('warnings.title')}
        filters={filters}
        request={request}
        empty={t(`warnings.empty.${state}`)}
        idOf={({ id }) => id}
        columns={[
          levelColumn(),
          { key: 'ruleName', title: t('warnings.name'), isBold: true, cell: ({ ruleName }) => ruleName, namesRow: true },
          { key: 'areaName', title: t('warnings.area'), cell: ({ areaName }) => placeName(areaName) },
          { key: 'figure', title: t(state === 'ACTIVE' ? 'warnings.figure' : 'warnings.lastFigure'), cell: ({ summary }) => t(summary) },
          { key: 'threshold', title: t('warnings.threshold'), cell: ({ threshold }) => threshold, number: true, hideWhenNarrow: true },
          { key: 'owner', title: t('warnings.owner'), cell: ({ unitName }) => placeName(unitName), hideWhenNarrow: true },
          { key: 'raisedAt', title: t('warnings.raisedAt'), cell: ({ raisedAt }) => dateTimeText(raisedAt) },
          ...(state === 'ENDED' ? endColumns : []),
        ]}
        // The action panel has its own frame.
        panes={{ warning: () => undefined }}
      />
      {openId !== undefined && (
        <ActionPanel key={openId} target={{ kind: 'WARNING', id: openId }} onClose={() => filters.address.set({ warning: undefined })} />
      )}
    </>
  )
}

function Rules(): ReactElement {
  const t = useT()
  const filters = useFilters({ view: viewFilter(), keyword: { type: 'text', label: t('warnings.search') } })
  const request = useOperation(listWarningRules, {}, refresh)
  const area = useOperation(getJurisdiction, {}).data?.area
  const { items = [], owners = [] } = request.data ?? {}
  const keyword = filters.chosen.keyword ?? ''
  return (
    <ListPage
      label={t('warnings.rules')}
      filters={filters}
      request={{
        ...request,
        data: request.data && { items: items.filter(({ name, unitName }) => containsText(`${name} ${unitName}`, keyword)) },
      }}
      empty={t('warnings.empty.RULES')}
      idOf={({ id }) => id}
      columns={[
        { key: 'name', title: t('warnings.name'), isBold: true, cell: ({ name }) => name, namesRow: true },
        {
          key: 'indicator',
          title: t('warnings.indicator'),
          cell: (rule) => `${t(warningIndicators.words[rule.indicator])} ≥ ${rule.threshold}`,
        },
        { key: 'scope', title: t('warnings.scope'), cell: ({ scope }) => t(warningScopes.words[scope]), hideWhenNarrow: true },
        { ...levelColumn(), hideWhenNarrow: true },
        { key: 'owner', title: t('warnings.owner'), cell: ({ unitName }) => placeName(unitName), hideWhenNarrow: true },
        {
          key: 'state',
          title: t('warnings.state'),
          cell: ({ isEnabled }) => t(isEnabled ? 'warnings.enabled' : 'warnings.disabled'),
          tone: ({ isEnabled }) => (isEnabled ? 'ok' : 'calm'),
        },
        { key: 'active', title: t('warnings.activeCount'), cell: ({ activeCount }) => activeCount, number: true },
      ]}
      adds={Boolean(area) && { words: t('warnings.add'), newId: () => newIdFor('warningRule') }}
      panes={{
        rule(id, open) {
          const rule = items.find((each) => each.id === id)
          return rule && { title: rule.name, body: <RuleForm id={id} rule={rule} owners={owners} onClose={() => open()} /> }
        },
        new: (id, open) => request.data && { title: t('warnings.add'), body: <RuleForm id={id} owners={owners} onClose={() => open()} /> },
      }}
    />
  )
}
