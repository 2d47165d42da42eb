/** The steps that only a congress has: allocating its seats, removing a delegate, and the credentials review. */
import { type ReactElement, useId, useState } from 'react'
import { addDays, countAllocatable, proposeAllocation, validateAllocation } from '#rules'
import { dayOf } from '../../dates.ts'
import { InlineField } from '../../form/InlineForm.tsx'
import { useDraft } from '../../form/draft.ts'
import { useT } from '../../i18n.ts'
import { CalculationNotes, ChipMultiSelect, CountInput, ElectionForm, SingleSelect, type SubmitProps } from './controls.tsx'
import type { Congress, Election } from './translations.ts'

interface CongressFormProps {
  election: Election
  congress: Congress
  sending: SubmitProps
}

/** Leaves a unit time to nominate, get the committee's reply and meet. */
const defaultDaysToElect = 45

/** Starts from a proposal by members. @param meetOn the planned day of the congress */
export function AllocationForm({ congress, sending, meetOn }: CongressFormProps & { meetOn: string }): ReactElement {
  const t = useT()
  const { approved, units } = congress
  const notesId = useId()
  const [typed, setTyped] = useState<Record<string, string>>({})
  const [electBy, setElectBy] = useState(() => {
    const today = dayOf(new Date())
    const wanted = congress.electBy !== null && congress.electBy >= today ? congress.electBy : addDays(today, defaultDaysToElect)
    return wanted <= meetOn ? wanted : meetOn > today ? meetOn : today
  })
  const proposal = proposeAllocation(approved, units)
  const seats = Object.fromEntries(Object.entries(proposal).map(([id, proposed]) => [id, Number(typed[id] ?? proposed)]))
  const fault = validateAllocation(approved, units, seats)
  const total = Object.values(seats).reduce((sum, n) => sum + n, 0)
  return (
    <ElectionForm {...sending} answers={fault === undefined ? { allocation: { seats, electBy } } : null}>
      <p>{t('elections.allocation.hint')}</p>
      {units.map(({ organisationId: id, name, members, least, most, delegates }) => {
        const allocated = seats[id] ?? 0
        const facts = [
          members === 0 ? t('elections.congress.former') : t('elections.congress.members', { members }),
          ...(members > 0 && most === 0 ? [t('elections.allocation.tooSmall')] : []),
          ...(delegates.length > 0
            ? [t('elections.allocation.held', { held: delegates.length, open: Math.max(0, allocated - delegates.length) })]
            : []),
        ]
        return (
          <div key={id} className="election-line election-unit">
            <p>
              <b>{name}</b>
              <span className="quiet">{facts.join(' · ')}</span>
            </p>
            <CountInput
              label={t('elections.allocation.seats')}
              of={name}
              required
              value={typed[id] ?? `${allocated}`}
              errorId={allocated < least || allocated > most ? notesId : undefined}
              onChange={(text) => setTyped({ ...typed, [id]: text })}
            />
          </div>
        )
      })}
      <p>
        <b>{t('elections.allocation.total', { total, wanted: countAllocatable(approved, units) })}</b>
      </p>
      <CalculationNotes id={notesId} sums={[fault]} isBad />
      <InlineField
        label={t('elections.allocation.electBy')}
        name="answers.allocation.electBy"
        required
        type="date"
        value={electBy}
        onChange={setElectBy}
      />
    </ElectionForm>
  )
}

export function RemovalForm({
  election: { names },
  congress: { units },
  sending,
  draftName,
}: CongressFormProps & { draftName: string }): ReactElement {
  const t = useT()
  const draft = useDraft(draftName, { memberId: '', removalReason: '' })
  const { memberId, removalReason } = draft.value
  return (
    <ElectionForm
      {...sending}
      answers={{ removal: { memberId }, removalReason }}
      send={(answers) => sending.send(answers).then(() => draft.clear())}
    >
      <SingleSelect
        label={t('elections.removal.who')}
        required
        ids={units.flatMap(({ delegates }) => delegates)}
        names={Object.fromEntries(units.flatMap(({ name, delegates }) => delegates.map((id) => [id, `${names[id]} · ${name}`])))}
        chosen={memberId}
        name="answers.removal"
        onChange={(id) => draft.change({ memberId: id })}
      />
      <InlineField
        label={t('elections.request.reason')}
        name="answers.removalReason"
        required
        value={removalReason}
        onChange={(text) => draft.change({ removalReason: text })}
      />
      <p className="quiet">{t('elections.removal.then')}</p>
    </ElectionForm>
  )
}

export function CredentialsForm({
  election: { names, day, obstacles },
  congress: { approved, units },
  sending,
}: CongressFormProps): ReactElement {
  const t = useT()
  const [on, setOn] = useState(() => dayOf(new Date()))
  const [reviewers, setReviewers] = useState<string[]>([])
  const [presidium, setPresidium] = useState<string[]>([])
  const seated = units.flatMap(({ delegates }) => delegates)
  const isComplete = obstacles.length === 0 && reviewers.length > 0 && presidium.length > 0
  return (
    <ElectionForm {...sending} answers={isComplete ? { credentials: { on, reviewers, presidium } } : null}>
      <p>{t('elections.congress.seated', { approved, seated: seated.length })}</p>
      <CalculationNotes sums={obstacles} isBad />
      <InlineField label={t('elections.credentials.on')} name="answers.credentials.on" required type="date" value={on} onChange={setOn} />
      <ChipMultiSelect
        label={t('elections.credentials.reviewers')}
        ids={day.electable}
        names={names}
        chosen={reviewers}
        onChange={setReviewers}
      />
      <ChipMultiSelect
        label={t('elections.credentials.presidium')}
        ids={day.electable.filter((id) => seated.includes(id))}
        names={names}
        chosen={presidium}
        onChange={setPresidium}
      />
    </ElectionForm>
  )
}
