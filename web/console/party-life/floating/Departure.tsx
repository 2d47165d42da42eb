/**
 * Registers a member's departure (登记外出): destination, reason, dates and contact person. Advice and its article update as the user
 * types.
 */
import { useState } from 'react'
import { floatReasons, getRegistration, putRegistration } from '#contract/party-life/floating'
import { departureAdvice } from '#rules'
import { call } from '../../../shared/client.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { useDraft } from '../../ui/field/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { PersonField, type Person } from '../../ui/field/PersonField.tsx'
import { useToday } from '../../ui/field/today.ts'
import { useUndo } from '../../ui/undo.tsx'
import { Why } from '../../ui/list/Why.tsx'
import { destinationOf, type Going, useWhere } from './Where.tsx'
import type { Registration } from './words.ts'

interface Typed extends Going {
  member: Person | null
  reason: (typeof floatReasons)[number]
  outOn: string | null
  expectedBackOn: string | null
  contact: Person | null
  note: string
  version?: number
}

const typedOf = (registration: Registration): Typed => {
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

interface DepartureProps {
  /** The organisation that registers the departure. */
  organisationId: string
  registrationId: string
  /** The stored registration, or undefined for a new one. */
  before?: Registration
  /** @param saved false if the user cancelled */
  onDone: (saved: boolean) => void
}

export function Departure({ organisationId, registrationId, before, onDone }: DepartureProps) {
  const t = useT()
  const tell = useUndo()
  const today = useToday()
  const [saved] = useState<Typed>(() =>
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
      : typedOf(before),
  )
  const draft = useDraft<Typed>(`float.${registrationId}`, saved)
  const { member, contact, area, outOn, expectedBackOn, fixed } = draft.value
  const saving = useAction(putRegistration)
  const where = useWhere(draft)
  const params = { organisationId, registrationId }
  const homeId = before?.homeId ?? organisationId

  function save({ member: who, reason, outOn: from, expectedBackOn: until, contact: by, note, version, ...going }: Typed) {
    const destination = destinationOf(going)
    if (who === null || destination === null || from === null) return Promise.reject(new Error('not ready'))
    const body = { memberId: who.id, reason, destination, outOn: from, expectedBackOn: until, contactId: by?.id ?? null, note, version }
    return saving.run({ params, body })
  }

  return (
    <Form
      label={t('console.floating.register')}
      draft={draft}
      asks={{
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
      readAgain={async () => typedOf(await call(getRegistration, { params }))}
      onDone={(_saved, { member: who }) => {
        tell(t('console.floating.registered', { name: who?.name ?? '' }))
        onDone(true)
      }}
      act={t(before === undefined ? 'console.floating.registerNow' : 'console.save')}
      onLeave={() => onDone(false)}
    >
      {outOn !== null && <Advised outOn={outOn} expectedBackOn={expectedBackOn} fixed={fixed} />}
    </Form>
  )
}

/** Advises a letter of membership, a transfer or a pass, based on the current form values. */
function Advised(departure: { outOn: string; expectedBackOn: string | null; fixed: boolean }) {
  const { post } = useSession()
  const t = useT()
  const localize = useLocalize()
  const { advice, sentence, ruleId } = departureAdvice(departure, post?.county ?? '')
  return (
    <section className="inset" aria-label={t('console.floating.advice')} aria-live="polite">
      <h3>{t(`console.floating.adviceTo.${advice}`)}</h3>
      <p>{localize(sentence)}</p>
      <Why ruleId={ruleId} />
    </section>
  )
}
