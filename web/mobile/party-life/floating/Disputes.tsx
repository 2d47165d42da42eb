/** Lists members' disputes about their participation records at this organisation, each with a reply form (答复异议). */
import { useState } from 'react'
import { answerDispute, listParticipations, participationStates } from '#contract/party-life/participations'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Field } from '../../ui/Field.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import type { Participation } from './model.ts'

export function Disputes({ organisationId }: { organisationId: string }) {
  const request = useOperation(listParticipations, { params: { organisationId }, query: { disputed: 'true' } })
  const disputed = (request.data?.items ?? []).filter(({ hostId, homeId }) => (hostId ?? homeId) === organisationId)
  return disputed.map((participation) => <Dispute key={participation.id} organisationId={organisationId} participation={participation} />)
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
      <p className="quiet">{[formatDate(on, language), title, t(participationStates.words[attendance])].join('，')}</p>
      <p>{dispute?.text}</p>
      <Field label={t('mobile.floating.turns.answer')} error={problem?.of('body.text')}>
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
