/** Lists members' disputes about their participation records at this organisation, each with a reply form (答复异议). */
import { useState } from 'react'
import { answerDispute, listParticipations, participationStates } from '#contract/party-life/participations'
import { showDay } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Field } from '../../ui/Field.tsx'
import { ErrorMessage } from '../../ui/Wrong.tsx'
import type { Participation } from './words.ts'

export function Disputes({ organisationId }: { organisationId: string }) {
  const request = useOperation(listParticipations, { params: { organisationId }, query: { disputed: 'true' } })
  const here = (request.data?.items ?? []).filter(({ hostId, homeId }) => (hostId ?? homeId) === organisationId)
  return here.map((one) => <Dispute key={one.id} organisationId={organisationId} participation={one} />)
}

function Dispute({ organisationId, participation }: { organisationId: string; participation: Participation }) {
  const t = useT()
  const language = useLanguage()
  const [text, setText] = useState('')
  const { run, busy, problem } = useAction(answerDispute)
  const { id, name, title, on, attendance, dispute } = participation
  const answer = (outcome: 'STANDS' | 'CORRECTED') =>
    void run({
      params: { organisationId, participationId: id },
      body: { outcome, text: text.trim(), ...(outcome === 'CORRECTED' ? { attendance: 'PRESENT' } : {}) },
    }).catch(() => {})
  return (
    <article className="card">
      <h3>{name}</h3>
      <p className="quiet">{[showDay(on, language), title, t(participationStates.words[attendance])].join(' · ')}</p>
      <p>{dispute?.text}</p>
      <Field label={t('mobile.floating.turns.answer')} wrong={problem?.of('body.text')}>
        {(attributes) => <input {...attributes} maxLength={200} value={text} onChange={(event) => setText(event.target.value)} />}
      </Field>
      <ErrorMessage problem={problem} except={['body.text']} />
      <div className="card-acts">
        <button type="button" className="button small" disabled={busy || text.trim() === ''} onClick={() => answer('CORRECTED')}>
          {t('mobile.floating.turns.CORRECTED')}
        </button>
        <button type="button" className="button outline small" disabled={busy || text.trim() === ''} onClick={() => answer('STANDS')}>
          {t('mobile.floating.turns.STANDS')}
        </button>
      </div>
    </article>
  )
}
