/** 数据质量: the rules with their counts, and the findings. A finding closes when its record is corrected. */
import { Button } from 'antd'
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { confirmRecord, type QualityFinding, findingStates, getQualitySummary, listFindings, ruleKinds } from '#contract/data/quality'
import { formatDate } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation, usePagedOperation } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { usePermission } from '../../ui/permissions.ts'
import './quality.css'

export function QualityPage({ organisation: { id: organisationId } }: { organisation: Organisation }): ReactElement {
  const t = useT()
  const language = useLanguage()
  // A correction on another page closes a finding a moment later, so nothing is reused from the cache.
  const rules = useOperation(getQualitySummary, { params: { organisationId } }, { staleTime: 0 }).data?.items ?? []
  const filters = useFilters({
    q: { type: 'text', label: t('quality.search') },
    state: { type: 'one of', label: t('quality.state'), options: findingStates, usual: 'OPEN', spread: true, clears: ['id'] },
    rule: {
      type: 'one of',
      label: t('quality.rule'),
      none: t('quality.anyRule'),
      ...optionsFrom(rules.map(({ key, label }) => [key, t(label)])),
    },
  })
  const request = usePagedOperation(
    listFindings,
    { params: { organisationId }, query: { ...filters.chosen, limit: 100 } },
    { staleTime: 0 },
  )
  const ruleOf = (finding: QualityFinding) => rules.find(({ key }) => key === finding.rule)
  const textOf = (finding: QualityFinding, part: 'label' | 'remedy') => t(ruleOf(finding)?.[part] ?? { zh: '', en: '' })
  const summary = (
    <ul className="quality-rules" aria-label={t('quality.rules')}>
      {rules.map(({ key, kind, label, open, fixed }) => (
        <li key={key}>
          <button
            type="button"
            aria-pressed={filters.values['rule'] === key}
            onClick={() => filters.address.set({ rule: filters.values['rule'] === key ? undefined : key })}
          >
            <b data-open={open > 0 ? '' : undefined}>{open}</b>
            <span>{t(label)}</span>
            <small>{t('quality.ruleNote', { kind: t(ruleKinds.words[kind]), fixed })}</small>
          </button>
        </li>
      ))}
    </ul>
  )
  return (
    <ListPage
      label={t('quality.findings')}
      above={summary}
      filters={filters}
      request={request}
      empty={t(filters.chosen.state === 'OPEN' && !filters.narrowed ? 'quality.allClear' : 'quality.noneFound')}
      idOf={({ id }) => id}
      columns={[
        { key: 'name', title: t('quality.record'), isBold: true, cell: ({ name }) => name || '—' },
        { key: 'rule', title: t('quality.rule'), cell: (row) => textOf(row, 'label') },
        { key: 'unit', title: t('quality.unit'), cell: ({ organisationName }) => placeName(organisationName) },
        { key: 'found', title: t('quality.foundOn'), hideWhenNarrow: true, cell: ({ foundOn }) => formatDate(foundOn, language) },
      ]}
      panes={{
        id(id, open) {
          const finding = request.data?.items.find((each) => each.id === id)
          return (
            finding && {
              title: textOf(finding, 'label'),
              body: <FindingPane finding={finding} remedy={textOf(finding, 'remedy')} onDone={() => open()} />,
            }
          )
        },
      }}
    />
  )
}

function FindingPane({ finding, remedy, onDone }: { finding: QualityFinding; remedy: string; onDone: () => void }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const canFix = usePermission()('write:member')
  const { id, name, organisationId, organisationName, state, closedOn, reason, confirmedBy, href } = finding
  const params = { organisationId, findingId: id }
  const draft = useDraft(`finding.${id}`, { reason: '' })
  const confirming = useAction(confirmRecord)
  return (
    <div className="stack">
      <DescriptionList
        facts={[
          [t('quality.record'), name],
          [t('quality.unit'), placeName(organisationName)],
          [t('quality.state'), t(findingStates.words[state])],
          state === 'OPEN' && [t('quality.remedy'), remedy],
          closedOn !== null && [t('quality.closedOn'), formatDate(closedOn, language)],
          state === 'CONFIRMED' && [t('quality.reason'), `${reason}（${confirmedBy}）`],
        ]}
      />
      <Link href={href}>{t(state === 'OPEN' && canFix ? 'quality.fix' : 'quality.view')}</Link>
      {state === 'OPEN' && !canFix && <p className="quiet">{t('quality.assigned')}</p>}
      {state === 'OPEN' && canFix && (
        <Form
          label={t('quality.confirm')}
          draft={draft}
          fields={{ reason: { type: 'text', label: t('quality.reason'), hint: t('quality.reasonHint'), longest: 200, wide: true } }}
          action={confirming}
          submitLabel={t('quality.confirm')}
          onSend={(body) => confirming.run({ params, body })}
          onDone={onDone}
        />
      )}
      {state === 'CONFIRMED' && canFix && (
        <>
          <Button loading={confirming.busy} onClick={() => void confirming.run({ params, body: { reason: null } }).then(onDone, () => {})}>
            {t('quality.reopen')}
          </Button>
          <FormError problem={confirming.problem} />
        </>
      )}
    </div>
  )
}
