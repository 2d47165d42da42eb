import { Button } from 'antd'
import { useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { type listRules, putProvision } from '#contract/directory/provisions'
import {
  addDays,
  gatheringKindForRule,
  type Parameter,
  parametersOf,
  formatRuleParameters,
  formatParameterValue,
  withParameter,
} from '#rules'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { newIdFor, useDraft } from '../../../shared/form/draft.ts'
import { Field } from '../../ui/field/Field.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useToday } from '../../ui/field/today.ts'
import { NumberField } from '../../ui/field/NumberField.tsx'
import type { Organisation } from '../organisations/organisation/organisation.ts'
import { DefaultNotice } from './Defaults.tsx'

export type EffectiveRule = ReturnsOf<typeof listRules>['items'][number]

interface RuleRecordProps {
  organisation: Organisation
  rule: EffectiveRule
}

/** Shows one rule: its local and default values, its history of local overrides, and a form for a new override. */
export function RuleRecord({ organisation, rule }: RuleRecordProps) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const may = usePermission()
  const [isEditing, setEditing] = useState(false)
  const { name, citation, configurable, params, general, provisions } = rule
  const leadsArea = organisation.kind === 'LOCAL_COMMITTEE' || organisation.parentId === null
  const canOverride = configurable && leadsArea && may('set:rule') && parametersOf(general).length > 0
  return (
    <>
      <DefaultNotice organisation={organisation} rule={rule} />
      <DescriptionList
        facts={[
          [t('console.rule.name'), name],
          [t('console.rules.says'), localize(formatRuleParameters(params))],
          [t('console.rules.general'), localize(formatRuleParameters(general))],
          [t('console.rule.citation'), citation],
        ]}
      />
      {provisions.length > 0 && (
        <section>
          <h3>{t('console.rules.provisions')}</h3>
          <ul className="effects points">
            {provisions.map((each) => (
              <li key={each.id}>
                <b>{t('console.rules.from', { area: each.areaName, day: formatDate(each.from, language) })}</b>{' '}
                {each.params === null ? t('console.rules.givenBackLong') : localize(formatRuleParameters(each.params))}
                <br />
                <span className="quiet">{t('console.rules.by', { source: each.source, name: each.byName })}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {canOverride &&
        (isEditing ? (
          <OverrideForm organisation={organisation} rule={rule} onDone={() => setEditing(false)} />
        ) : (
          <Button type="primary" onClick={() => setEditing(true)}>
            {t('console.rules.lay')}
          </Button>
        ))}
    </>
  )
}

/** Edits a local override, starting from the rule's current values. */
function OverrideForm({ organisation, rule, onDone }: RuleRecordProps & { onDone: () => void }) {
  const t = useT()
  const localize = useLocalize()
  const action = useAction(putProvision)
  const [id] = useState(() => newIdFor(`provision.${organisation.id}.${rule.id}`))
  const tomorrow = addDays(useToday(), 1)
  const saved = { params: rule.params as typeof rule.params | null, from: tomorrow as string | null, source: '', article: '' }
  const draft = useDraft(`provision.${id}`, saved)
  const { from, source } = draft.value
  const params = draft.value.params ?? rule.params
  const hasOwnOverride = rule.provisions.some((each) => each.at === organisation.county && each.params !== null)
  const ready = from !== null && source.trim() !== ''

  function put(values: typeof saved) {
    const body = { ...values, ruleId: rule.id, from: values.from ?? '', article: values.article.trim() || null }
    return action.run({ params: { organisationId: organisation.id, provisionId: id }, body })
  }

  return (
    <Form
      label={t('console.rules.lay')}
      draft={draft}
      fields={{
        from: { type: 'day', label: t('console.rules.begins'), hint: t('console.rules.beginsHint') },
        source: { type: 'text', label: t('console.rules.source'), longest: 120, example: t('console.rules.sourcePlaceholder'), wide: true },
        article: { type: 'digits', label: t('console.rules.article'), longest: 20 },
      }}
      ready={ready}
      action={action}
      onSend={put}
      onDone={onDone}
      submitLabel={t('console.rules.handIn')}
      onLeave={onDone}
      toldBelow={{ params: t('console.rules.lay') }}
      renderMore={(send) =>
        hasOwnOverride && (
          <Button disabled={action.busy || !ready} onClick={() => send({ params: null })}>
            {t('console.rules.giveBack')}
          </Button>
        )
      }
    >
      {parametersOf(params)
        .filter(({ path }) => path !== 'per' || gatheringKindForRule(rule.id) !== null)
        .map((parameter) => (
          <Field key={parameter.path} label={localize(parameter.name)} error={action.problem?.of(`body.params.${parameter.path}`)}>
            <ParameterInput
              parameter={parameter}
              onChange={(value) => draft.change({ params: withParameter(params, parameter.path, value) })}
            />
          </Field>
        ))}
      <p className="quiet">{t('console.rules.two')}</p>
    </Form>
  )
}

interface ParameterInputProps {
  parameter: Parameter
  onChange: (value: number | string) => void
  id?: string
}

/** Edits one parameter: a number, or one of the rule's allowed options. */
function ParameterInput({ parameter: { value, choices }, onChange, ...rest }: ParameterInputProps) {
  const localize = useLocalize()
  return choices === undefined ? (
    <NumberField {...rest} min={0} max={100_000} value={Number(value)} onChange={(next) => next !== null && onChange(next)} />
  ) : (
    <NativeSelect
      {...rest}
      value={String(value)}
      options={choices}
      nameOf={(each) => localize(formatParameterValue(each))}
      onChoose={(each) => each !== undefined && onChange(each)}
    />
  )
}
