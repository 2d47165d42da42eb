/** The tally sheet (计票单). Totals update as the tellers' numbers are entered. Votes against are calculated as the remainder. */
import { useId, useState } from 'react'
import { evaluateCount, type Round, type Sitting, describeVotesToWin, type RuleContext } from '#rules'
import { useLocalize, useT } from '../../i18n.ts'
import { loadDraft, saveDraft } from '../../offline/drafts.ts'
import { useSession } from '../../session.tsx'
import { CountInput, ElectionForm, SingleSelect, type SubmitProps, CalculationNotes } from './controls.tsx'
import { type Election, roundInWords } from './translations.ts'

interface TallyFormProps {
  election: Election
  round: Round
  sitting: Sitting
  when: RuleContext
  /** The key of the draft on this device. */
  draft: string
  sending: SubmitProps
}

export function TallyForm({ election, round, sitting, when, draft, sending }: TallyFormProps) {
  const { names, day } = election
  const t = useT()
  const localize = useLocalize()
  const notesId = useId()
  const { accountId } = useSession().me
  const [typed, setTyped] = useState(() => (loadDraft(accountId, draft) as Record<string, string> | null) ?? {})
  const setField = (key: string) => (value: string) => {
    setTyped({ ...typed, [key]: value })
    saveDraft(accountId, draft, { ...typed, [key]: value })
  }
  const ballotInputs = {
    handedOut: typed['handedOut'] ?? `${sitting.present}`,
    returned: typed['returned'] ?? '',
    invalid: typed['invalid'] ?? '0',
  }
  const ids = [...round.candidates, ...day.others.filter((id) => id in typed)]
  const votes = ids.map((memberId) => ({
    memberId,
    agree: Number(typed[memberId] ?? ''),
    abstain: Number(typed[`${memberId}.abstain`] ?? ''),
  }))
  const ballots = {
    handedOut: Number(ballotInputs.handedOut),
    returned: Number(ballotInputs.returned),
    invalid: Number(ballotInputs.invalid),
  }
  const tally = { ...ballots, votes: votes.filter(({ memberId, agree }) => agree > 0 || round.candidates.includes(memberId)) }
  const { isVoid, amiss, lines, sums } = evaluateCount(round, sitting, tally, when)
  const isComplete = ballotInputs.returned !== '' && round.candidates.every((id) => (typed[id] ?? '') !== '')
  // Hide errors about the totals until all numbers are entered.
  const fault = ballotInputs.returned === '' || (amiss?.field === 'votes' && !isComplete) ? undefined : amiss
  return (
    <ElectionForm
      {...sending}
      act={t(isVoid ? 'elections.count.asVoid' : 'elections.count.send')}
      answers={isVoid ? { tally: { ...ballots, votes: [] } } : fault === undefined ? { tally } : null}
    >
      <h2>{roundInWords(election, round)}</h2>
      <p>{t('elections.count.heads', { eligible: sitting.eligible, present: sitting.present })}</p>
      <div className="election-figures">
        {(['handedOut', 'returned', 'invalid'] as const).map((key) => (
          <CountInput
            key={key}
            label={t(`elections.count.${key}`)}
            required
            value={ballotInputs[key]}
            onChange={setField(key)}
            errorId={fault?.field === key || (isVoid && key === 'returned') ? notesId : undefined}
          />
        ))}
      </div>
      {!isVoid &&
        ids.map((id) => {
          const line = (typed[id] ?? '') === '' || ballotInputs.returned === '' ? undefined : lines.find(({ memberId }) => memberId === id)
          const isWriteIn = !round.candidates.includes(id)
          return (
            <div key={id} className="election-line">
              <p className="apart">
                <b>{isWriteIn ? t('elections.count.written', { name: names[id] }) : names[id]}</b>
                {isComplete && line && (
                  <span className={{ ELECTED: 'ok', TIED: 'wait', NOT_ELECTED: 'quiet' }[line.result]}>{localize(line.why)}</span>
                )}
              </p>
              <div className="election-figures">
                <CountInput
                  label={t('elections.count.agree')}
                  of={names[id]}
                  required={!isWriteIn}
                  value={typed[id] ?? ''}
                  onChange={setField(id)}
                  errorId={fault?.field === id ? notesId : undefined}
                />
                {!isWriteIn && (
                  <>
                    <CountInput
                      label={t('elections.count.abstain')}
                      of={names[id]}
                      value={typed[`${id}.abstain`] ?? '0'}
                      onChange={setField(`${id}.abstain`)}
                    />
                    <p>
                      <span className="quiet">{t('elections.count.against')}</span>
                      <b>{line?.against ?? '—'}</b>
                    </p>
                  </>
                )}
              </div>
              {fault?.field === id && <p className="bad">{localize(fault.sentence)}</p>}
            </div>
          )
        })}
      {!isVoid && day.others.length > 0 && (
        <SingleSelect
          label={t('elections.count.writeIn')}
          ids={day.others.filter((id) => !ids.includes(id))}
          names={names}
          chosen=""
          onChange={(id) => setField(id)('')}
        />
      )}
      <CalculationNotes
        id={notesId}
        sums={fault === undefined ? (isVoid || isComplete ? sums : [describeVotesToWin(round, sitting, when)]) : [fault.sentence]}
        isBad={isVoid || fault !== undefined}
      />
    </ElectionForm>
  )
}
