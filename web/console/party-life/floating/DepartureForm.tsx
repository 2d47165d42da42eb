/**
 * Registers a member's departure (登记外出): destination, reason, dates and contact person. Advice and its article update as the user
 * types.
 */
import { floatReasons, putRegistration } from '#contract/party-life/floating'
import { departureAdvice } from '#rules'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { PersonField, type Person } from '../../ui/field/PersonField.tsx'
import { useToday } from '../../ui/field/today.ts'
import { useToast } from '../../ui/toast.tsx'
import { RuleExplanation } from '../../ui/list/RuleExplanation.tsx'
import { destinationOf, type DestinationValues, useDestinationFields } from './destinationFields.tsx'
import type { Registration } from './labels.ts'

interface DepartureValues extends DestinationValues {
  member: Person | null
  reason: (typeof floatReasons)[number]
  outOn: string | null
  expectedBackOn: string | null
  contact: Person | null
  note: string
  version?: number
}

const toFormValues = (registration: Registration): DepartureValues => {
  const { memberId, name, reason, destination, destinationName, outOn, expectedBackOn, contactId, contactName, note, version } =
    registration
  const { areaCode, ...where } = destination
  return {
    ...where,
    member: { id: memberId, name },
    reason,
    area: { code: areaCode, name: destinationName.replace(where.place, '').trim() },
    outOn,
    expectedBackOn,
    contact: contactId === null ? null : { id: contactId, name: contactName },
    note,
    version,
  }
}

interface DepartureFormProps {
  /** The organisation that registers the departure. */
  organisationId: string
  registrationId: string
  /** The stored registration, or undefined for a new one. */
  before?: Registration
  /** @param saved false if the user cancelled */
  onDone: (saved: boolean) => void
}

export function DepartureForm({ organisationId, registrationId, before, onDone }: DepartureFormProps) {
  const t = useT()
  const toast = useToast()
  const today = useToday()
  const saved: DepartureValues =
    before === undefined
      ? {
          member: null,
          reason: 'WORK',
          area: null,
          place: '',
          unit: '',
          fixed: false,
          outOn: today,
          expectedBackOn: null,
          contact: null,
          note: '',
        }
      : toFormValues(before)
  const draft = useDraft<DepartureValues>(`float.${registrationId}`, saved)
  const { member, contact, area, outOn, expectedBackOn, fixed } = draft.value
  const saving = useAction(putRegistration)
  const where = useDestinationFields(draft)
  const params = { organisationId, registrationId }
  const homeId = before?.homeId ?? organisationId

  function save({
    member: who,
    reason,
    outOn: from,
    expectedBackOn: until,
    contact: by,
    note,
    version,
    ...destinationValues
  }: DepartureValues) {
    const destination = destinationOf(destinationValues)
    if (who === null || destination === null || from === null) return Promise.reject(new Error('not ready'))
    const body = { memberId: who.id, reason, destination, outOn: from, expectedBackOn: until, contactId: by?.id ?? null, note, version }
    return saving.run({ params, body })
  }

  return (
    <Form
      label={t('console.floating.register')}
      draft={draft}
      fields={{
        member: before === undefined && {
          type: 'own',
          label: t('console.floating.who'),
          wide: true,
          sentAs: 'memberId',
          field: <PersonField organisationId={homeId} value={member} onPerson={(next) => draft.change({ member: next })} />,
        },
        ...where,
        reason: { type: 'one of', label: t('console.floating.reason'), options: floatReasons },
        contact: {
          type: 'own',
          label: t('console.floating.contact'),
          hint: t('console.floating.contactHint'),
          wide: true,
          sentAs: 'contactId',
          field: <PersonField organisationId={homeId} value={contact} onPerson={(next) => draft.change({ contact: next })} />,
        },
        outOn: { type: 'day', label: t('console.floating.outOn') },
        expectedBackOn: { type: 'day', label: t('console.floating.expectedBackOn'), hint: t('console.floating.backHint') },
        note: { type: 'text', label: t('console.floating.note'), longest: 200, lines: 2, wide: true },
      }}
      ready={member !== null && area !== null && outOn !== null}
      action={saving}
      onSend={save}
      onDone={(_saved, { member: who }) => {
        toast(t('console.floating.registered', { name: who?.name ?? '' }))
        onDone(true)
      }}
      submitLabel={t(before === undefined ? 'console.floating.registerNow' : 'console.save')}
      onLeave={() => onDone(false)}
    >
      {outOn !== null && <AdvicePanel outOn={outOn} expectedBackOn={expectedBackOn} fixed={fixed} />}
    </Form>
  )
}

/** Advises a letter of membership, a transfer or a pass, based on the current form values. */
function AdvicePanel(departure: { outOn: string; expectedBackOn: string | null; fixed: boolean }) {
  const { post } = useSession()
  const t = useT()
  const localize = useLocalize()
  const { advice, sentence, ruleId } = departureAdvice(departure, post?.county ?? '')
  return (
    <section className="inset" aria-label={t('console.floating.advice')} aria-live="polite">
      <h3>{t(`console.floating.adviceTo.${advice}`)}</h3>
      <p>{localize(sentence)}</p>
      <RuleExplanation ruleId={ruleId} />
    </section>
  )
}
