/** Bottom sheets to confirm, cancel, postpone or amend a gathering. Each explains the effect before the user commits. */
import { useState } from 'react'
import { segmentKinds } from '#contract/party-life/meetings'
import { amendGathering, confirmGathering } from '#contract/party-life/record'
import { noAmendment, useAmending } from '../../../../shared/party-life/meetings/amending.ts'
import { type Call, useCalling } from '../../../../shared/party-life/meetings/calling.ts'
import { type Gathering, useStep } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAnswers } from '../../../../shared/questions.ts'
import { FormSheet } from '../../../ui/FormSheet.tsx'
import { Advice } from './Advice.tsx'

interface StepProps {
  gathering: Gathering
  onClose: () => void
}

export function Confirm({ gathering, onClose }: StepProps) {
  const t = useT()
  const { run, busy, problem } = useStep(gathering)
  const [isWrong, setWrong] = useState(false)
  const { recorderName: recorder, version } = gathering
  const invalid = gathering.verdicts.filter(({ valid }) => !valid)
  if (isWrong) return <Calling what="giveBack" gathering={gathering} onClose={onClose} />
  return (
    <FormSheet
      title={t('mobile.confirm.title')}
      act={t('mobile.act.confirm')}
      busy={busy}
      problem={problem}
      onSend={() => run(confirmGathering, { body: { version } })}
      onClose={onClose}
    >
      <p className="lead">{t('mobile.confirm.consequence', { recorder })}</p>
      {invalid.length > 0 && (
        <p className="late">{t('mobile.confirm.invalid', { kinds: invalid.map(({ kind }) => t(segmentKinds.words[kind])).join('、') })}</p>
      )}
      <Advice gathering={gathering} />
      <button type="button" className="button outline wide" onClick={() => setWrong(true)}>
        {t('shared.calling.giveBack.title', { recorder })}
      </button>
    </FormSheet>
  )
}

/** Cancels or postpones a gathering, or returns its record to the recorder. The reason is sent to the people affected. */
export function Calling({ what, gathering, onClose }: StepProps & { what: Call }) {
  const { consequence, isSame, send, asks, ...form } = useCalling(gathering, what)
  return (
    <FormSheet {...form} asks={{ ...asks, reason: { ...asks.reason, lines: 2 } }} ready={!isSame} onSend={send} onClose={onClose}>
      <p className="lead">{consequence}</p>
    </FormSheet>
  )
}

/** Amendment form (更正): the field, the member concerned, the new value and the reason. */
export function Amend({ gathering, onClose }: StepProps) {
  const t = useT()
  const answers = useAnswers(() => noAmendment(gathering))
  const { asks, isSame, body } = useAmending(gathering, answers)
  const { run, busy, problem } = useStep(gathering)
  return (
    <FormSheet
      title={t('mobile.act.amend')}
      answers={answers}
      asks={{ ...asks, reason: { ...asks.reason, lines: 2 } }}
      act={t('shared.amend.act')}
      ready={!isSame}
      busy={busy}
      problem={problem}
      onSend={() => run(amendGathering, { body }, { amendmentId: answers.value.id })}
      onClose={onClose}
    >
      <p className="lead">{t('shared.amend.consequence')}</p>
    </FormSheet>
  )
}
