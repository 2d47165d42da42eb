/** The tally sheet (计票单). Totals update as the tellers' numbers are entered. Votes against are calculated as the remainder. */
import { useState } from 'react'
import { judgeCount, type Round, type Sitting, toWin, type RuleContext } from '#rules'
import { useLocalize, useT } from '../../i18n.ts'
import { draftOf, keepDraft } from '../../offline/drafts.ts'
import { useSession } from '../../session.tsx'
import { Figure, Form, One, type Sending, Sums } from './controls.tsx'
import { type Election, roundInWords } from './translations.ts'

interface CountingProps {
  election: Election
  round: Round
  sitting: Sitting
  when: RuleContext
  /** The key of the draft on this device. */
  draft: string
  sending: Sending
}

export function Counting({ election: { names, day }, round, sitting, when, draft, sending }: CountingProps) {
  const t = useT()
  const localize = useLocalize()
  const { accountId } = useSession().me
  const [typed, setTyped] = useState(() => (draftOf(accountId, draft) as Record<string, string> | null) ?? {})
  const type = (key: string) => (value: string) => {
    setTyped({ ...typed, [key]: value })
    keepDraft(accountId, draft, { ...typed, [key]: value })
  }
  const shown = {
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
  const papers = { handedOut: Number(shown.handedOut), returned: Number(shown.returned), invalid: Number(shown.invalid) }
  const tally = { ...papers, votes: votes.filter(({ memberId, agree }) => agree > 0 || round.candidates.includes(memberId)) }
  const { isVoid, amiss, lines, sums } = judgeCount(round, sitting, tally, when)
  const isWhole = shown.returned !== '' && round.candidates.every((id) => (typed[id] ?? '') !== '')
  // Hide errors about the totals until all numbers are entered.
  const fault = shown.returned === '' || (amiss?.field === 'votes' && !isWhole) ? undefined : amiss
  return (
    <Form
      {...sending}
      act={t(isVoid ? 'elections.count.asVoid' : 'elections.count.send')}
      answers={isVoid ? { tally: { ...papers, votes: [] } } : fault === undefined ? { tally } : null}
    >
      <h2>{roundInWords(round)}</h2>
      <p>{t('elections.count.heads', { eligible: sitting.eligible, present: sitting.present })}</p>
      <div className="election-figures">
        {(['handedOut', 'returned', 'invalid'] as const).map((key) => (
          <Figure
            key={key}
            label={t(`elections.count.${key}`)}
            required
            value={shown[key]}
            onChange={type(key)}
            isWrong={fault?.field === key || (isVoid && key === 'returned')}
          />
        ))}
      </div>
      {!isVoid &&
        ids.map((id) => {
          const line = (typed[id] ?? '') === '' || shown.returned === '' ? undefined : lines.find(({ memberId }) => memberId === id)
          const isWritten = !round.candidates.includes(id)
          return (
            <div key={id} className="election-line">
              <p className="apart">
                <b>{isWritten ? t('elections.count.written', { name: names[id] }) : names[id]}</b>
                {isWhole && line && (
                  <span className={{ ELECTED: 'ok', TIED: 'wait', NOT_ELECTED: 'quiet' }[line.result]}>{localize(line.why)}</span>
                )}
              </p>
              <div className="election-figures">
                <Figure
                  label={t('elections.count.agree')}
                  of={names[id]}
                  required={!isWritten}
                  value={typed[id] ?? ''}
                  onChange={type(id)}
                  isWrong={fault?.field === id}
                />
                {!isWritten && (
                  <>
                    <Figure
                      label={t('elections.count.abstain')}
                      of={names[id]}
                      value={typed[`${id}.abstain`] ?? '0'}
                      onChange={type(`${id}.abstain`)}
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
        <One
          label={t('elections.count.writeIn')}
          ids={day.others.filter((id) => !ids.includes(id))}
          names={names}
          chosen=""
          onChange={(id) => type(id)('')}
        />
      )}
      <Sums
        sums={fault === undefined ? (isVoid || isWhole ? sums : [toWin(round, sitting, when)]) : [fault.sentence]}
        isBad={isVoid || fault !== undefined}
      />
    </Form>
  )
}
