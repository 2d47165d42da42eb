import { lazy, type ReactElement, type ReactNode, Suspense } from 'react'
import { getMyLife } from '#contract/party-life/anniversaries'
import { type Attached, type Chosen, getMaxTextLength, type Member } from '#procedures'
import type { ValueProps } from '../../../shared/form/fields.ts'
import { type ProcedureFieldProps, toFieldDefinition } from '../../../shared/form/procedureField.ts'
import { ClearChoiceButton } from '../../../shared/form/ClearChoiceButton.tsx'
import { hasFaultyCell, TableRows } from '../../../shared/form/TableRows.tsx'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { today } from '../../ui/days.ts'
import { FieldError } from '../../ui/form/FieldError.tsx'
import { FormField, type RenderControl } from '../../ui/form/FormField.tsx'
import { PersonSelect } from '../../ui/PersonSelect.tsx'
import { EntryChoice } from './EntryChoice.tsx'
import { FilesQuestion } from './FilesQuestion.tsx'
import { PersonInputs } from './PersonInputs.tsx'
import './translations.ts'

const GroundField = lazy(async () => ({ default: (await import('../../../shared/directory/maps/GeometryField.tsx')).GeometryField }))

interface Props extends ProcedureFieldProps {
  /** Code of the area that a map field shows. */
  area?: string | undefined
  onEnter?: () => void
  /** Whether a `person` field offers to fill in the user's own name. */
  offerSelf?: boolean
  /** Renders a text field on one line, without its card and reason, for a caller that groups several fields. */
  isGrouped?: boolean
}

/** Renders a procedure's field as a card, and supplies the controls that only cases use: people, entries, attachments and maps. */
export function ProcedureField({ code, name, field, area, onEnter, offerSelf = true, isGrouped = false, ...state }: Props): ReactElement {
  const t = useT()
  const { type } = field
  const { value, error, onChange } = state
  const definition = toFieldDefinition(field, today())
  const why = field.designed ? undefined : field.why && t('mobile.services.why', { why: t(field.why) })
  // People, checkboxes, entries and files have one note for both the hint and the reason.
  const hint = definition.hint !== undefined && why !== undefined ? [definition.hint, <br key="break" />, why] : (definition.hint ?? why)
  // These two render their own card.
  if (type === 'person') return <PersonInputs {...state} definition={{ ...definition, hint }} offerSelf={offerSelf} />
  if (type === 'some of') return <FormField {...state} definition={{ ...definition, hint }} />

  const card = (content: ReactElement, note: ReactNode): ReactElement => (
    <section className="card question">
      {content}
      <ClearChoiceButton {...state} field={field} />
      {note !== undefined && <p className="note">{note}</p>}
    </section>
  )
  if (type === 'table')
    return card(
      <fieldset>
        <legend>{definition.label}</legend>
        <TableRows {...state} code={code} field={field} Cell={ProcedureField} />
        <FieldError error={hasFaultyCell(field, value) ? undefined : error} />
      </fieldset>,
      hint,
    )
  const picker = { label: definition.label, error, onChange }
  if (type === 'entry') return card(<EntryChoice {...picker} code={code} field={name} value={value as Chosen | undefined} />, hint)
  if (type === 'files') return card(<FilesQuestion {...picker} photosOnly={field.photos} value={(value ?? []) as Attached[]} />, hint)

  const renderControl: RenderControl = (aria) =>
    type === 'spot' || type === 'outline' ? (
      <Suspense>
        <GroundField {...aria} type={type} area={area} value={value} onChange={onChange} />
      </Suspense>
    ) : (
      <MemberSelect {...aria} value={value} onChange={onChange} />
    )
  const marksOptional = field.optional === true && !field.designed && definition.type !== 'radios'
  const label = marksOptional ? t('mobile.services.optional', { label: definition.label }) : definition.label
  if (isGrouped)
    return <FormField {...state} definition={{ type: 'text', label, hint: definition.hint, longest: getMaxTextLength(field) }} />
  return card(<FormField {...state} definition={{ ...definition, label }} renderControl={renderControl} onEnter={onEnter} />, why)
}

/** Selects a member of the user's own branch. */
function MemberSelect({ value, onChange, ...aria }: ValueProps & Parameters<RenderControl>[0]): ReactElement {
  const t = useT()
  const people = useOperation(getMyLife, {}).data?.branch ?? []
  return (
    <PersonSelect
      {...aria}
      none={t('mobile.reviews.choose')}
      people={people}
      value={(value as Member | undefined)?.memberId ?? ''}
      onChange={(memberId) => onChange(people.find((person) => person.memberId === memberId))}
    />
  )
}
