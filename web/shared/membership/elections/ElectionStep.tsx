/** The election steps that have custom forms. */
import { type ComponentType, useEffect, useRef, useState } from 'react'
import { takeStep } from '#contract/core/cases'
import { dropOutReasons, getElection } from '#contract/membership/elections'
import { seatRoles } from '#contract/directory/organisations'
import {
  canAppointCounter,
  describeMissingCounter,
  evaluateSitting,
  validateTellers,
  listEligibleCounters,
  listEligibleTellers,
  type RuleContext,
} from '#rules'
import type { CaseDetail } from '../../core/cases/caseAnswers.ts'
import { newId } from '../../device.ts'
import { InlineField } from '../../form/InlineForm.tsx'
import { useLocalize, useT } from '../../i18n.ts'
import { saveDraft } from '../../offline/drafts.ts'
import type { CrossAppLinkProps } from '../../CrossAppLink.tsx'
import { useAction, useOperation } from '../../query.ts'
import { useSession } from '../../session.tsx'
import { Failed, Loading } from '../../states.tsx'
import { CandidateApprovalForm, NominationForm } from './Candidates.tsx'
import { AllocationForm, CredentialsForm, RemovalForm } from './CongressForms.tsx'
import { CountInput, ElectionForm, SingleSelect, type SubmitProps, ChipMultiSelect, CalculationNotes } from './controls.tsx'
import { TallyForm } from './TallyForm.tsx'
import { called, type Election } from './translations.ts'

interface StepProps {
  organisationId: string
  whole: CaseDetail
  step: CaseDetail['steps'][number]
  PlaceLink: ComponentType<CrossAppLinkProps>
  onDone: () => void
}

export function ElectionStep({ organisationId, whole, step, PlaceLink, onDone }: StepProps) {
  const localize = useLocalize()
  const { accountId } = useSession().me
  // Remember the entry count at the time the form opened, so that the server can detect concurrent changes.
  const [{ entryId, seen }] = useState(() => ({ entryId: newId(), seen: whole.entries.length }))
  const [on, setOn] = useState<string>()
  const params = { organisationId, caseId: whole.id }
  const request = useOperation(
    getElection,
    { params, query: { on: on || undefined } },
    { keep: true, staleTime: 0, ...(step.form === 'sitting' && { refetchInterval: 5000 }) },
  )
  const { run, busy, problem } = useAction(takeStep)
  // Close the form once any step is taken, so that the user sees the new state first.
  useEffect(() => void (whole.entries.length !== seen && onDone()), [whole.entries.length, seen, onDone])
  const isMounted = useRef(false)
  useEffect(() => {
    isMounted.current = true
    return () => void (isMounted.current = false)
  }, [])
  const election = request.data
  if (election === undefined) return request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />
  const draft = `election.${whole.id}.${seen}`
  async function send(answers: Record<string, unknown>) {
    await run({ params: { ...params, entryId }, body: { step: step.step, answers, seen } })
    saveDraft(accountId, draft, null)
    // The form closes as soon as the case has reloaded. The other queries end later, when the user may have opened the next form.
    if (isMounted.current) onDone()
  }
  const shared = {
    election,
    when: { on: whole.openedOn, at: whole.county },
    sending: { act: localize(step.words), busy, problem, send },
  }
  const { round, sitting } = election.course
  const { congress } = election
  if (congress !== null && step.form === 'allocation')
    return <AllocationForm {...shared} congress={congress} meetOn={String(whole.entries[0]?.answers['meetOn'])} />
  if (congress !== null && step.form === 'removal') return <RemovalForm {...shared} congress={congress} draftName={draft} />
  if (congress !== null && step.form === 'credentials') return <CredentialsForm {...shared} congress={congress} />
  if (step.form === 'slate') return <NominationForm {...shared} />
  if (step.form === 'consent') return <CandidateApprovalForm {...shared} />
  if (step.form === 'duties') return <ResultReportForm {...shared} />
  if (step.form === 'leaving') return <WithdrawalForm {...shared} />
  if (step.form === 'sitting')
    return <SittingForm {...shared} on={on ?? election.day.on} onDay={setOn} PlaceLink={PlaceLink} at={whole.organisationId ?? ''} />
  // After submission, do not show the next round's form in its place.
  return round === null || sitting === null || whole.entries.length !== seen ? (
    <Loading />
  ) : (
    <TallyForm {...shared} round={round} sitting={sitting} draft={draft} />
  )
}

interface FormProps {
  election: Election
  when: RuleContext
  sending: SubmitProps
}

/** Counts attendance from that day's roll call or, if there is no gathering, from the absentees that the user selects. */
function SittingForm({
  election,
  when,
  sending,
  on,
  onDay,
  PlaceLink,
  at,
}: FormProps & Pick<StepProps, 'PlaceLink'> & { on: string; onDay: (day: string) => void; at: string }) {
  const t = useT()
  const { course, day, names } = election
  const isGeneral = course.round?.body === 'MEETING'
  const consented = isGeneral ? election.consented : []
  const [absent, setAbsent] = useState(consented)
  const [agree, setAgree] = useState('')
  const [selected, setSelected] = useState<{ scrutineers?: string[]; counters?: string[] }>({})
  const present = day.electors.filter((id) => (day.gathering === null ? !absent.includes(id) : day.gathering.present.includes(id)))
  const { met, away, sums } = evaluateSitting({ electors: day.electors, present, consented, agree: Number(agree) }, when)
  const eligibleTellers = listEligibleTellers(course, present, day.electable)
  const scrutineers = (selected.scrutineers ?? (eligibleTellers.length === 1 ? eligibleTellers : [])).filter((id) =>
    eligibleTellers.includes(id),
  )
  const eligibleCounters = listEligibleCounters(course, present, day.electable)
  const others = eligibleCounters.filter((id) => !scrutineers.includes(id))
  const counters = (selected.counters ?? []).filter((id) => others.includes(id))
  const lacksCounter = counters.length === 0 && canAppointCounter(eligibleCounters, when)
  const fault =
    validateTellers({ scrutineers, counters }, eligibleTellers, when, eligibleCounters) ??
    (lacksCounter ? describeMissingCounter(when) : undefined)
  return (
    <ElectionForm
      {...sending}
      act={t('elections.meet.send')}
      answers={met && fault === undefined ? { sitting: { on, absent, agree: Number(agree), scrutineers, counters } } : null}
    >
      <InlineField
        label={t(`elections.meet.${isGeneral ? (election.kind === 'CONGRESS' ? 'congress' : 'general') : 'committee'}`)}
        name="answers.sitting.on"
        required
        type="date"
        value={on}
        onChange={onDay}
      />
      {day.gathering === null ? (
        <ChipMultiSelect label={t('elections.meet.absent')} ids={day.electors} names={names} chosen={absent} onChange={setAbsent} />
      ) : (
        <p>
          {t('elections.meet.byRoll', { title: day.gathering.title })}{' '}
          <PlaceLink href={`/meetings/${at}/${day.gathering.id}`}>{t('elections.meet.toRoll')}</PlaceLink>
        </p>
      )}
      {away.length > 0 && (
        <CountInput
          label={t('elections.meet.agree', { names: called(election, away) })}
          name="answers.sitting.agree"
          required
          value={agree}
          onChange={setAgree}
        />
      )}
      <CalculationNotes sums={away.length > 0 && agree === '' ? sums.slice(-1) : sums} isBad={!met} />
      <ChipMultiSelect
        label={t('elections.meet.scrutineers')}
        ids={eligibleTellers}
        names={names}
        chosen={scrutineers}
        onChange={(ids) => setSelected({ counters, scrutineers: ids })}
      />
      {others.length > 0 && (
        <ChipMultiSelect
          label={t('elections.meet.counters')}
          ids={others}
          names={names}
          chosen={counters}
          onChange={(ids) => setSelected({ scrutineers, counters: ids })}
        />
      )}
      <CalculationNotes sums={[met ? fault : undefined]} />
    </ElectionForm>
  )
}

/** Assigns committee duties (委员分工), which are submitted with the result report. */
function ResultReportForm({ election, sending }: FormProps) {
  const t = useT()
  const { course, names, obstacles } = election
  const [roles, setRoles] = useState<Record<string, string>>(() =>
    Object.fromEntries(election.duties.map(({ memberId, role }) => [memberId, role])),
  )
  const ids = course.elected.map(({ memberId }) => memberId)
  const ordinaryMembers = course.elected.flatMap(({ office, memberId }) =>
    office === 'MEMBER' && ids.lastIndexOf(memberId) === ids.indexOf(memberId) ? [memberId] : [],
  )
  const duties = ordinaryMembers.flatMap((memberId) => (roles[memberId] ? [{ memberId, role: roles[memberId] }] : []))
  // Skip the secretary, the deputy and the ordinary member.
  const offered = seatRoles.slice(2, -1)
  return (
    <ElectionForm {...sending} answers={obstacles.length > 0 ? null : { duties }}>
      <p>{t(ordinaryMembers.length > 0 ? 'elections.report.duties' : 'elections.report.ready')}</p>
      {ordinaryMembers.map((id) => (
        <ChipMultiSelect
          key={id}
          label={names[id] ?? ''}
          ids={offered}
          names={Object.fromEntries(offered.map((role) => [role, t(seatRoles.words[role])]))}
          chosen={roles[id] ? [roles[id]] : []}
          onChange={(chosen) => setRoles({ ...roles, [id]: chosen.at(-1) ?? '' })}
        />
      ))}
      <CalculationNotes sums={obstacles} isBad />
    </ElectionForm>
  )
}

function WithdrawalForm({ election, sending }: FormProps) {
  const t = useT()
  const { round, slate, elected } = election.course
  const [leaving, setLeaving] = useState({ memberId: '', reason: '' })
  const candidates = round === null ? [] : [...round.candidates, ...Object.values(slate ?? {}).flat()]
  return (
    <ElectionForm {...sending} act={t('elections.leave.send')} answers={{ leaving }}>
      <SingleSelect
        label={t('elections.leave.who')}
        name="answers.leaving"
        required
        ids={[...new Set([...elected.map(({ memberId }) => memberId), ...candidates])]}
        names={election.names}
        chosen={leaving.memberId}
        onChange={(memberId) => setLeaving({ ...leaving, memberId })}
      />
      <SingleSelect
        label={t('elections.leave.why')}
        required
        ids={dropOutReasons}
        names={Object.fromEntries(dropOutReasons.map((one) => [one, t(dropOutReasons.words[one])]))}
        chosen={leaving.reason}
        onChange={(reason) => setLeaving({ ...leaving, reason })}
      />
      <p className="quiet">{t('elections.leave.then')}</p>
    </ElectionForm>
  )
}
