/**
 * Forms in which an organisation nominates candidates and its superior approves them. Both also cover members to exclude from the expected
 * attendance.
 */
import { useState } from 'react'
import { electedOffices, exclusionReasons, nameOffice } from '#contract/membership/elections'
import { minCandidates, type Slate, validateSlate, type RuleContext } from '#rules'
import { dayOf } from '../../dates.ts'
import { InlineField } from '../../form/InlineForm.tsx'
import { useT } from '../../i18n.ts'
import { ElectionForm, SingleSelect, type SubmitProps, ChipMultiSelect, CalculationNotes } from './controls.tsx'
import { called, type Election } from './translations.ts'

export function NominationForm({ election, when, sending }: { election: Election; when: RuleContext; sending: SubmitProps }) {
  const t = useT()
  const { course, day, names, nomination, left } = election
  const { committee, elected, open, plan } = course
  const heads = [plan.leader, ...elected.flatMap(({ office, memberId }) => (office === 'MEMBER' ? [] : [memberId]))]
  const [selected, setSelected] = useState<Slate>(() => {
    const before = (office: keyof Slate) =>
      nomination?.candidates[office].filter((id) => day.electable.includes(id) && !left.some(({ memberId }) => memberId === id)) ?? []
    return { MEMBER: before('MEMBER'), SECRETARY: before('SECRETARY'), DEPUTY: before('DEPUTY') }
  })
  const [reasons, setReasons] = useState<Record<string, string>>(() =>
    Object.fromEntries(
      nomination?.exclusions.filter(({ memberId }) => day.electable.includes(memberId)).map(({ memberId, reason }) => [memberId, reason]) ??
        [],
    ),
  )
  const members = open.MEMBER === 0 ? [] : day.electable.filter((id) => !committee?.includes(id))
  const leaders = day.electable.filter(
    (id) => !heads.includes(id) && (committee === null || committee.includes(id) || (members.includes(id) && selected.MEMBER.includes(id))),
  )
  const eligible = { MEMBER: members, SECRETARY: open.SECRETARY === 0 ? [] : leaders, DEPUTY: open.DEPUTY === 0 ? [] : leaders }
  const chosen = (office: keyof Slate) => selected[office].filter((id) => eligible[office].includes(id))
  const candidates = { MEMBER: chosen('MEMBER'), SECRETARY: chosen('SECRETARY'), DEPUTY: chosen('DEPUTY') }
  const others = day.electable.filter((id) => !Object.values(candidates).flat().includes(id))
  const exclusions = others.flatMap((memberId) => (memberId in reasons ? [{ memberId, reason: reasons[memberId] ?? '' }] : []))
  const fault = validateSlate(course, candidates, day.electable, when)
  const need = minCandidates(open.MEMBER, when).need
  return (
    <ElectionForm {...sending} answers={fault === undefined ? { slate: { candidates, exclusions } } : null}>
      {electedOffices.map(
        (office) =>
          eligible[office].length > 0 && (
            <ChipMultiSelect
              key={office}
              label={t(`elections.nominate.${election.kind === 'DELEGATES' ? 'DELEGATE' : office}`, {
                need,
                chosen: candidates.MEMBER.length,
              })}
              ids={eligible[office]}
              names={names}
              numbered={office !== 'MEMBER'}
              chosen={candidates[office]}
              onChange={(ids) => setSelected({ ...selected, [office]: ids })}
            />
          ),
      )}
      <CalculationNotes sums={[fault]} />
      <details open={exclusions.length > 0 || undefined}>
        <summary>{t('elections.nominate.cannotCome')}</summary>
        <div className="stack">
          <ChipMultiSelect
            label={t('elections.nominate.whom')}
            ids={others}
            names={names}
            chosen={exclusions.map(({ memberId }) => memberId)}
            onChange={(ids) => setReasons(Object.fromEntries(ids.map((id) => [id, reasons[id] ?? ''])))}
          />
          {exclusions.map(({ memberId, reason }) => (
            <SingleSelect
              key={memberId}
              label={t('elections.nominate.why', { name: names[memberId] })}
              required
              ids={exclusionReasons}
              names={Object.fromEntries(exclusionReasons.map((one) => [one, t(exclusionReasons.words[one])]))}
              chosen={reason}
              onChange={(one) => setReasons({ ...reasons, [memberId]: one })}
            />
          ))}
        </div>
      </details>
    </ElectionForm>
  )
}

export function SlateFacts({ election, slate }: { election: Election; slate: Slate }) {
  const t = useT()
  return (
    <dl className="facts">
      {electedOffices.map(
        (office) =>
          slate[office].length > 0 && (
            <div key={office}>
              <dt>{t(nameOffice(election.kind, office))}</dt>
              <dd>{called(election, slate[office])}</dd>
            </div>
          ),
      )}
    </dl>
  )
}

export function CandidateApprovalForm({ election, sending }: { election: Election; sending: SubmitProps }) {
  const t = useT()
  const { nomination, names, obstacles } = election
  const requestedExclusions = nomination?.exclusions ?? []
  const [excluded, setExcluded] = useState(requestedExclusions.map(({ memberId }) => memberId))
  const [on, setOn] = useState(() => dayOf(new Date()))
  return (
    <ElectionForm {...sending} answers={obstacles.length > 0 ? null : { consent: { on, excluded } }}>
      <h2>{t('elections.candidates')}</h2>
      {nomination && <SlateFacts election={election} slate={nomination.candidates} />}
      {requestedExclusions.length > 0 && (
        <ChipMultiSelect
          label={t('elections.consent.excluded')}
          ids={requestedExclusions.map(({ memberId }) => memberId)}
          names={Object.fromEntries(
            requestedExclusions.map(({ memberId, reason }) => [memberId, `${names[memberId]} · ${t(exclusionReasons.words[reason])}`]),
          )}
          chosen={excluded}
          onChange={setExcluded}
        />
      )}
      <InlineField label={t('elections.consent.on')} name="answers.consent.on" required type="date" value={on} onChange={setOn} />
      <CalculationNotes sums={obstacles} isBad />
    </ElectionForm>
  )
}
