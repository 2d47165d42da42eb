import type { ReactElement } from 'react'
import type { Person } from '#procedures'
import { checkIdentityNumber } from '#rules'
import type { BoundField } from '../../../shared/form/fields.ts'
import { bindPerson, emptyPerson } from '../../../shared/form/person.ts'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { Field } from '../../ui/Field.tsx'
import { FieldError } from '../../ui/form/FieldError.tsx'

/** The card of a `person` field. @param offerSelf shows a button that fills in the user's own name */
export function PersonInputs({ definition, value, error, onChange, offerSelf }: BoundField & { offerSelf: boolean }): ReactElement {
  const t = useT()
  const { me } = useSession()
  const person = (value ?? emptyPerson) as Person
  const inputs = bindPerson(person, onChange)
  const isSelf = person.name === me.name
  // Numbers that were typed under another name are not the user's.
  const self = { ...(person.name.trim() === '' ? person : emptyPerson), name: me.name }
  const isPhoneError = person.name.trim() !== '' && checkIdentityNumber(person.identityNumber).ok
  return (
    <fieldset className="card question kinds">
      <legend>{definition.label}</legend>
      {offerSelf && (
        <button type="button" className="text" onClick={() => onChange(isSelf ? emptyPerson : self)}>
          {isSelf ? t('mobile.services.forAnother') : t('mobile.services.forMe')}
        </button>
      )}
      <Field label={t('mobile.services.name')}>{(aria) => <input {...aria} {...inputs.name} autoComplete="off" />}</Field>
      <Field label={t('mobile.services.identityNumber')}>
        {(aria) => <input {...aria} {...inputs.identityNumber} autoComplete="off" />}
      </Field>
      {!isPhoneError && <FieldError error={error} />}
      <Field label={t('mobile.services.phone')} hint={t('mobile.services.phoneHint')}>
        {(aria) => <input {...aria} {...inputs.phone} type="tel" inputMode="numeric" />}
      </Field>
      {isPhoneError && <FieldError error={error} />}
      {definition.hint !== undefined && <p className="note">{definition.hint}</p>}
    </fieldset>
  )
}
