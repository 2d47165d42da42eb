import { Button } from 'antd'
import { useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { type listRules, putProvision } from '#contract/directory/provisions'
import { kindFor, type Parameter, parametersOf, paramsInWords, valueInWords, withParameter } from '#rules'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { Choice } from '../../ui/field/Choice.tsx'
import { newIdFor, useDraft } from '../../ui/field/draft.ts'
import { Field } from '../../ui/field/Field.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { Facts } from '../../ui/list/Facts.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { NumberField } from '../../ui/field/NumberField.tsx'
import type { Organisation } from '../organisations/organisation/organisation.ts'
import { DefaultNotice } from './Defaults.tsx'

export type RuleHere = ReturnsOf<typeof listRules>['items'][number]

interface RuleRecordProps {
  organisation: Organisation
  rule: RuleHere
}

/** Shows one rule: its local and default values, its history of local overrides, and a form for a new override. */
export function RuleRecord({ organisation, rule }: RuleRecordProps) {
  const t = useT()
  const localize = useLocalize()
  const may = usePermission()
  const [laying, setLaying] = useState(false)
  const { name, citation, configurable, params, general, provisions, id, version } = rule
  const leadsArea = organisation.kind === 'LOCAL_COMMITTEE' || organisation.parentId === null
  const mayLay = configurable && leadsArea && may('set:rule') && parametersOf(general).length > 0
  return (
    <>
      <DefaultNotice organisation={organisation} rule={rule} />
      <Facts
        facts={[
          [t('console.rule.name'), name],
          [t('console.rules.says'), localize(paramsInWords(params))],
          [t('console.rules.general'), localize(paramsInWords(general))],
          [t('console.rule.citation'), citation],
          [t('console.rule.version'), `${id} · ${version}`],
        ]}
      />
      {provisions.length > 0 && (
        <section>
          <h3>{t('console.rules.provisions')}</h3>
          <ul className="effects points">
            {provisions.map((each) => (
              <li key={each.id}>
                <b>{t('console.rules.from', { area: each.areaName, day: each.from })}</b>{' '}
                {each.params === null ? t('console.rules.givenBackLong') : localize(paramsInWords(each.params))}
                <br />
                <span className="quiet">{t('console.rules.by', { source: each.source, name: each.byName })}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {mayLay &&
        (laying ? (
          <Lay organisation={organisation} rule={rule} onDone={() => setLaying(false)} />
        ) : (
          <Button type="primary" onClick={() => setLaying(true)}>
            {t('console.rules.lay')}
          </Button>
        ))}
    </>
  )
}

/** Edits a local override, starting from the rule's current values. */
function Lay({ organisation, rule, onDone }: RuleRecordProps & { onDone: () => void }) {
  const t = useT()
  const localize = useLocalize()
  const laying = useAction(putProvision)
  const [id] = useState(() => newIdFor(`provision.${organisation.id}.${rule.id}`))
  const saved = { params: rule.params as typeof rule.params | null, from: null as string | null, source: '', article: '' }
  const draft = useDraft(`provision.${id}`, saved)
  const { from, source } = draft.value
  const params = draft.value.params ?? rule.params
  const isOwn = rule.provisions.some((each) => each.at === organisation.county && each.params !== null)
  const ready = from !== null && source.trim() !== ''

  function put(laid: typeof saved) {
    const body = { ...laid, ruleId: rule.id, from: laid.from ?? '', article: laid.article.trim() || null }
    return laying.run({ params: { organisationId: organisation.id, provisionId: id }, body })
  }

  return (
    <Form
      label={t('console.rules.lay')}
      draft={draft}
      asks={{
        from: { type: 'day', label: t('console.rules.begins'), hint: t('console.rules.beginsHint') },
        source: { type: 'text', label: t('console.rules.source'), longest: 120, example: t('console.rules.sourcePlaceholder'), wide: true },
        article: { type: 'digits', label: t('console.rules.article'), longest: 20 },
      }}
      ready={ready}
      action={laying}
      onSend={put}
      onDone={onDone}
      act={t('console.rules.handIn')}
      onLeave={onDone}
      toldBelow={{ params: t('console.rules.lay') }}
      renderMore={(send) =>
        isOwn && (
          <Button disabled={laying.busy || !ready} onClick={() => send({ params: null })}>
            {t('console.rules.giveBack')}
          </Button>
        )
      }
    >
      {parametersOf(params)
        .filter(({ path }) => path !== 'per' || kindFor(rule.id) !== null)
        .map((parameter) => (
          <Field key={parameter.path} label={localize(parameter.name)} wrong={laying.problem?.of(`body.params.${parameter.path}`)}>
            <Value parameter={parameter} onChange={(value) => draft.change({ params: withParameter(params, parameter.path, value) })} />
          </Field>
        ))}
      <p className="quiet">{t('console.rules.two')}</p>
    </Form>
  )
}

interface ValueProps {
  parameter: Parameter
  onChange: (value: number | string) => void
  id?: string
}

/** Edits one parameter: a number, or one of the rule's allowed options. */
function Value({ parameter: { value, choices }, onChange, ...rest }: ValueProps) {
  const localize = useLocalize()
  return choices === undefined ? (
    <NumberField {...rest} min={0} max={100_000} value={Number(value)} onChange={(next) => next !== null && onChange(next)} />
  ) : (
    <Choice
      {...rest}
      value={String(value)}
      options={choices}
      nameOf={(each) => localize(valueInWords(each))}
      onChoose={(each) => each !== undefined && onChange(each)}
    />
  )
}
