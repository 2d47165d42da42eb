import { getRule } from '#contract/directory/provisions'
import { useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { Field } from '../../../ui/field/Field.tsx'
import { OrganisationField } from '../../../ui/field/OrganisationField.tsx'
import { PersonField } from '../../../ui/field/PersonField.tsx'
import type { Organisation } from '../organisation/organisation.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import { targetsSubordinate, type KindFieldsProps } from './document.ts'
import { NameFields, NewOrganisationFields } from './NewOrganisationFields.tsx'
import { TermFields } from './TermFields.tsx'

/** Renders the fields for the selected kind of change. */
export function KindFields(props: KindFieldsProps) {
  const t = useT()
  const { organisation, typed, change, error } = props
  switch (typed.kind) {
    case 'CREATE':
      return (
        <fieldset>
          <legend>{t('console.change.newOrganisation')}</legend>
          <NameFields {...props} />
          <NewOrganisationFields {...props} />
        </fieldset>
      )
    case 'RENAME':
      return (
        <fieldset>
          <legend>{t('console.change.newName')}</legend>
          <NameFields {...props} />
        </fieldset>
      )
    case 'MOVE':
    case 'MERGE':
      return (
        <fieldset>
          <EndingOrganisationField {...props} />
          <Field
            label={t(typed.kind === 'MOVE' ? 'console.change.newParent' : 'console.change.into')}
            error={error('change.newParentId') ?? error('change.into')}
            wide
          >
            <OrganisationField value={typed.otherId} onOrganisation={(otherId) => change({ otherId })} />
          </Field>
        </fieldset>
      )
    case 'SPLIT':
      return (
        <fieldset>
          <legend>{t('console.change.newOrganisation')}</legend>
          <NameFields {...props} />
          <MovingMembersField {...props} />
        </fieldset>
      )
    case 'EXCEPTION':
      return (
        <fieldset>
          <Fields
            value={typed}
            change={change}
            error={(name) => error(`change.${name}`)}
            fields={{
              ruleId: {
                type: 'own',
                label: t('console.change.rule'),
                hint: organisation.findings.length === 0 ? t('console.change.noRule') : undefined,
                field: <RuleChoice organisation={organisation} ruleId={typed.ruleId} onRule={(ruleId) => change({ ruleId })} />,
                wide: true,
              },
              reason: { type: 'text', label: t('console.change.reason'), longest: 200, wide: true },
              until: { type: 'day', label: t('console.change.until'), hint: t('console.change.untilHint') },
            }}
          />
        </fieldset>
      )
    case 'TERM':
      return <TermFields {...props} />
    case 'DISSOLVE':
      return (
        <fieldset>
          <EndingOrganisationField {...props} />
        </fieldset>
      )
  }
}

/** Selects the subordinate organisation to merge or dissolve. Renders nothing if there are no subordinates. */
function EndingOrganisationField({ organisation, typed, change }: KindFieldsProps) {
  const t = useT()
  if (!targetsSubordinate(typed, organisation)) return null
  return (
    <Field label={t(typed.kind === 'MERGE' ? 'console.change.merged' : 'console.change.dissolved')} wide>
      <OrganisationField value={typed.endingId} except={organisation.id} onOrganisation={(endingId) => change({ endingId })} />
    </Field>
  )
}

/** Selects the members who move to the new organisation, one at a time. */
function MovingMembersField({ organisation, typed, change, error }: KindFieldsProps) {
  const t = useT()
  return (
    <>
      <Field label={t('console.change.leaving', { count: typed.people.length })} error={error('change.memberIds')} wide>
        <PersonField
          organisationId={organisation.id}
          value={null}
          onPerson={(person) => person && !typed.people.some(({ id }) => id === person.id) && change({ people: [...typed.people, person] })}
        />
      </Field>
      <ul className="chips" aria-label={t('console.change.leaving', { count: typed.people.length })}>
        {typed.people.map((person) => (
          <li key={person.id}>
            {person.name}
            <button
              type="button"
              aria-label={t('console.removeNamed', { name: person.name })}
              onClick={() => change({ people: typed.people.filter(({ id }) => id !== person.id) })}
            >
              ×
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}

interface RuleChoiceProps {
  organisation: Organisation
  ruleId: string
  onRule: (ruleId: string) => void
  id?: string
}

/** Offers only rules that the organisation does not meet, because only those can get an exception. */
function RuleChoice({ organisation, ruleId, onRule, ...rest }: RuleChoiceProps) {
  const t = useT()
  const rule = useOperation(getRule, { params: { ruleId } }, { enabled: ruleId !== '' }).data
  const ids = organisation.findings.map((finding) => finding.ruleId)
  return (
    <NativeSelect
      {...rest}
      value={ruleId}
      none={t('console.change.chooseRule')}
      options={ids}
      nameOf={(id) => (id === rule?.id ? `${rule.name}（${rule.citation}）` : id)}
      onChoose={(id) => onRule(id ?? '')}
    />
  )
}
