/** One question with the control the phone knows for it, and why it is asked. */
import { lazy, type ReactNode, Suspense } from 'react'
import { getMyLife } from '#contract/party-life/anniversaries'
import { type Attached, type CompiledCondition, type Chosen, type Field, type Member, type Person, longestOf } from '#procedures'
import { checkIdentityNumber } from '#rules'
import { shownAs, typed, yearsAround } from '../../../shared/core/cases/typed.ts'
import { phoneIn } from '../../../shared/digits.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { optionsInOrder } from '../../../shared/options.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Choice } from '../../ui/Choice.tsx'
import { thisYear, today } from '../../ui/days.ts'
import { Field as Asked } from '../../ui/Field.tsx'
import { People } from '../../ui/People.tsx'
import { EntryChoice } from './EntryChoice.tsx'
import { FilesQuestion } from './FilesQuestion.tsx'
import './translations.ts'

const GroundField = lazy(async () => ({ default: (await import('../../../shared/directory/maps/GroundField.tsx')).GroundField }))

interface QuestionProps {
  /** The procedure and its question. */
  code: string
  asked: string
  field: Field<CompiledCondition>
  /** Whose map is shown, where a place is asked for. */
  area?: string | undefined
  value: unknown
  wrong: string | undefined
  onChange: (value: unknown) => void
  onEnter: () => void
  /** A person who is asked for is never whoever answers. */
  ofAnother?: boolean
}

export function Question({ code, asked, field, area, value, wrong, onChange, onEnter, ofAnother = false }: QuestionProps) {
  const localize = useLocalize()
  const t = useT()
  const { words, type, options = {}, why, optional } = field
  const label = localize(words)
  const note = wrong !== undefined && (
    <p className="note bad" role="alert">
      {wrong}
    </p>
  )
  const reason = why !== undefined && <p className="note">{t('mobile.services.why', { why: localize(why) })}</p>
  if (type === 'entry')
    return (
      <section className="card question">
        <EntryChoice code={code} field={asked} label={label} wrong={wrong} value={value as Chosen | undefined} onChange={onChange} />
        {reason}
      </section>
    )
  if (type === 'files')
    return (
      <section className="card question">
        <FilesQuestion label={label} wrong={wrong} value={(value ?? []) as Attached[]} onChange={onChange} />
        {reason}
      </section>
    )
  if (type === 'person')
    return (
      <PersonQuestion
        label={label}
        value={value as Person | undefined}
        onChange={onChange}
        note={note}
        reason={reason}
        ofAnother={ofAnother}
      />
    )
  if (type === 'yes/no' || type === 'one of' || type === 'year') {
    const choices =
      type === 'yes/no'
        ? [
            { value: 'true', name: t('shared.answer.yes') },
            { value: 'false', name: t('shared.answer.no') },
          ]
        : type === 'year'
          ? yearsAround(thisYear()).map((year) => ({ value: year, name: year }))
          : []
    const listed = optionsInOrder(options).map(([key, name]) => ({ value: key, name: localize(name) }))
    return (
      <section className="card question">
        <Choice
          label={label}
          value={typeof value === 'boolean' ? String(value) : typeof value === 'string' ? value : ''}
          options={[...choices, ...listed]}
          onChange={(chosen) => onChange(type === 'yes/no' ? chosen === 'true' : chosen)}
        />
        {note}
        {reason}
      </section>
    )
  }
  if (type === 'some of') {
    const chosen = Array.isArray(value) ? (value as string[]) : []
    return (
      <fieldset className="card question kinds">
        <legend>{label}</legend>
        {optionsInOrder(options).map(([key, name]) => (
          <label key={key} className="tick">
            <input
              type="checkbox"
              checked={chosen.includes(key)}
              onChange={({ target }) => onChange(target.checked ? [...chosen, key] : chosen.filter((one) => one !== key))}
            />
            <span>{localize(name)}</span>
          </label>
        ))}
        {note}
        {reason}
      </fieldset>
    )
  }
  const shown = shownAs(type, value)
  return (
    <section className="card question">
      <Asked label={optional === true ? t('mobile.services.optional', { label }) : label} wrong={wrong}>
        {(attributes) =>
          type === 'member' ? (
            <MemberChoice {...attributes} value={value as Member | undefined} onChange={onChange} />
          ) : type === 'spot' || type === 'outline' ? (
            <Suspense>
              <GroundField {...attributes} type={type} area={area} value={value} onChange={onChange} />
            </Suspense>
          ) : type === 'text' ? (
            <textarea
              {...attributes}
              rows={field.long === true ? 14 : 4}
              maxLength={longestOf(field)}
              value={shown}
              onChange={({ target }) => onChange(target.value)}
            />
          ) : (
            <input
              {...attributes}
              type={type === 'day' ? 'date' : 'text'}
              min={field.notBefore === 'today' || field.lies === 'ahead' ? today() : undefined}
              max={field.lies === 'back' ? today() : undefined}
              inputMode={type === 'day' ? undefined : type === 'account' ? 'numeric' : 'decimal'}
              autoComplete="off"
              defaultValue={shown}
              onKeyDown={(event) => event.key === 'Enter' && onEnter()}
              onChange={({ target }) => onChange(typed(type, target.value))}
            />
          )
        }
      </Asked>
      {reason}
    </section>
  )
}

interface MemberChoiceProps {
  id: string
  'aria-invalid': boolean
  'aria-describedby': string | undefined
  value: Member | undefined
  onChange: (value: Member | undefined) => void
}

/** Somebody of one's own branch. */
function MemberChoice({ value, onChange, ...attributes }: MemberChoiceProps) {
  const t = useT()
  const people = useOperation(getMyLife, {}).data?.branch ?? []
  return (
    <People
      {...attributes}
      none={t('mobile.reviews.choose')}
      people={people}
      value={value?.memberId ?? ''}
      onChange={(memberId) => onChange(people.find((one) => one.memberId === memberId))}
    />
  )
}

interface PersonQuestionProps {
  label: string
  value: Person | undefined
  onChange: (value: Person) => void
  note: ReactNode
  reason: ReactNode
  ofAnother: boolean
}

const nobody = { name: '', identityNumber: '', phone: '' }

function PersonQuestion({ label, value, onChange, note, reason, ofAnother }: PersonQuestionProps) {
  const t = useT()
  const { me } = useSession()
  const person = value ?? nobody
  const change = (part: Partial<Person>) => onChange({ ...person, ...part })
  const isAtPhone = person.name.trim() !== '' && checkIdentityNumber(person.identityNumber).ok
  return (
    <fieldset className="card question kinds">
      <legend>{label}</legend>
      {ofAnother ? null : person.name === me.name ? (
        <button type="button" className="text" onClick={() => onChange(nobody)}>
          {t('mobile.services.forAnother')}
        </button>
      ) : (
        <button type="button" className="text" onClick={() => change({ name: me.name })}>
          {t('mobile.services.forMe')}
        </button>
      )}
      <Asked label={t('mobile.services.name')}>
        {(attributes) => (
          <input
            {...attributes}
            autoComplete="off"
            maxLength={60}
            value={person.name}
            onChange={({ target }) => change({ name: target.value })}
          />
        )}
      </Asked>
      <Asked label={t('mobile.services.identityNumber')}>
        {(attributes) => (
          <input
            {...attributes}
            autoComplete="off"
            maxLength={30}
            value={person.identityNumber}
            onChange={({ target }) => change({ identityNumber: target.value.toUpperCase().replaceAll(/\s/g, '') })}
          />
        )}
      </Asked>
      {!isAtPhone && note}
      <Asked label={t('mobile.services.phone')} hint={t('mobile.services.phoneHint')}>
        {(attributes) => (
          <input
            {...attributes}
            type="tel"
            inputMode="numeric"
            maxLength={30}
            value={person.phone}
            onChange={({ target }) => change({ phone: phoneIn(target.value) })}
          />
        )}
      </Asked>
      {isAtPhone && note}
      {reason}
    </fieldset>
  )
}
