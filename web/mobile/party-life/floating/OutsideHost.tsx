/** Lets a member record that they have reported to a host that is not on the platform. */
import { useState } from 'react'
import { useLocation } from 'wouter'
import { takeMyStep } from '#contract/party-life/floating'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { today } from '../../ui/days.ts'
import { Field } from '../../ui/Field.tsx'
import { FormSheet } from '../../ui/FormSheet.tsx'

export function OutsideHost({ registrationId }: { registrationId: string }) {
  const t = useT()
  const [, navigate] = useLocation()
  const [isOpen, setOpen] = useState(false)
  const [stepId] = useState(newId)
  const [note, setNote] = useState('')
  const [on, setOn] = useState(today)
  const { run, busy, problem } = useAction(takeMyStep)
  async function send() {
    await run({ params: { registrationId, stepId }, body: { action: 'REPORT_OUTSIDE', on, note } })
    navigate('/floating', { replace: true })
  }
  return (
    <div className="card">
      <p>{t('mobile.floating.hosts.outside.about')}</p>
      <button type="button" className="button outline" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {t('mobile.floating.hosts.outside.title')}
      </button>
      {isOpen && (
        <FormSheet
          title={t('mobile.floating.hosts.outside.title')}
          submitLabel={t('mobile.floating.hosts.outside.send')}
          ready={note.trim() !== '' && on !== ''}
          busy={busy}
          problem={problem}
          errorFields={['body.note', 'body.on']}
          onSend={send}
          onClose={() => setOpen(false)}
        >
          <Field label={t('mobile.floating.hosts.outside.name')} error={problem?.of('body.note')}>
            {(attributes) => <input {...attributes} maxLength={80} value={note} onChange={(event) => setNote(event.target.value)} />}
          </Field>
          <Field label={t('mobile.floating.reportedOn')} error={problem?.of('body.on')}>
            {(attributes) => <input {...attributes} type="date" max={today()} value={on} onChange={(event) => setOn(event.target.value)} />}
          </Field>
        </FormSheet>
      )}
    </div>
  )
}
