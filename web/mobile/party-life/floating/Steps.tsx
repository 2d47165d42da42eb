/** Forms for a floating member to change the destination, report to the home branch, or change the return date. */
import { useState } from 'react'
import { registerMyself, takeMyStep } from '#contract/party-life/floating'
import { getMyLedger } from '#contract/party-life/participations'
import { floatSteps } from '#rules'
import { newId } from '../../../shared/device.ts'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { thisYear, today } from '../../ui/days.ts'
import { Field } from '../../ui/Field.tsx'
import { FormSheet } from '../../ui/FormSheet.tsx'
import { useRejectedCommand } from '../../portal/sync/useRejectedCommand.ts'
import { DestinationFields, toDestination, toDestinationValues, type DestinationValues, emptyDestination } from './DestinationFields.tsx'
import type { Registration } from './model.ts'
import { useFormValues } from '../../../shared/questions.ts'
import { useDraft } from '../../../shared/form/draft.ts'

interface StepProps {
  registration: Registration
  onClose: () => void
}

/** Form for one step, with the fields that the rules require. A rejected step is restored with its values and ID. */
export function StepSheet({ registration, way: action, onClose }: StepProps & { way: 'MOVE' | 'REPORT_BACK' }) {
  const t = useT()
  const { id, homeName: branch, hostName: host } = registration
  const { asks = {} } = floatSteps[action]
  const lastRejected = useRejectedCommand(takeMyStep, { registrationId: id })
  const rejected = lastRejected?.body.action === action ? lastRejected : undefined
  const [stepId] = useState(() => rejected?.params.stepId ?? newId())
  const { run, busy, problem: submitError } = useAction(takeMyStep)
  const problem = submitError ?? rejected?.problem ?? null
  const sent = rejected?.body.destination
  const [destinationValues, setDestinationValues] = useState<DestinationValues>(() =>
    sent
      ? toDestinationValues(sent, '', (province) => t(dynamicKey(`mobile.floating.place.${province}`), { lng: 'zh' }))
      : emptyDestination,
  )
  // Prefill the report from the ledger, so that the member does not retype recorded facts.
  const { draft } = useOperation(getMyLedger, { params: { year: thisYear() } }, { enabled: action === 'REPORT_BACK' }).data ?? {}
  const answers = useDraft(`floating.${action}.${id}`, { note: rejected?.body.note ?? draft ?? '' })
  const text = answers.value.note
  const note = text.trim()
  return (
    <FormSheet
      title={t(`mobile.floating.step.${action}`)}
      submitLabel={t(`mobile.floating.send.${action}`)}
      ready={asks.destination === undefined ? text.trim() !== '' : destinationValues.code !== ''}
      busy={busy}
      problem={problem}
      answers={answers}
      fields={{
        note: asks.note !== undefined && {
          type: 'text',
          label: t('mobile.floating.report.text', { branch }),
          hint: t(draft === undefined ? 'mobile.floating.report.own' : 'mobile.floating.report.drafted', { branch }),
          longest: 1000,
          lines: 8,
        },
      }}
      errorFields={['body.destination']}
      onSend={() =>
        run({
          params: { registrationId: id, stepId },
          body: { action, on: today(), ...(asks.destination === undefined ? { note } : { destination: toDestination(destinationValues) }) },
        })
      }
      onClose={onClose}
    >
      {asks.destination !== undefined && (
        <>
          <p>{t(host === '' ? 'mobile.floating.move.before' : 'mobile.floating.move.leaves', { host })}</p>
          <DestinationFields going={destinationValues} problem={problem} onChange={setDestinationValues} />
        </>
      )}
    </FormSheet>
  )
}

/** Form to change the expected return date. The home branch is notified. */
export function ReturnDateSheet({ registration, onClose }: StepProps) {
  const t = useT()
  const { id, reason, destination, outOn, contactId, note } = registration
  const answers = useFormValues({ backOn: registration.expectedBackOn ?? '', version: registration.version })
  const { backOn, version } = answers.value
  const { run, busy, problem } = useAction(registerMyself)
  const body = { reason, destination, outOn, contactId, note, version, expectedBackOn: backOn === '' ? null : backOn }
  return (
    <FormSheet
      title={t('mobile.floating.step.BACK')}
      submitLabel={t('mobile.floating.send.BACK')}
      busy={busy}
      problem={problem}
      answers={answers}
      conflictLabels={{ backOn: t('mobile.floating.form.backOn') }}
      errorFields={['body.expectedBackOn']}
      onSend={() => run({ params: { registrationId: id }, body })}
      onClose={onClose}
    >
      <Field
        label={t('mobile.floating.form.backOn')}
        hint={t('mobile.floating.homeward.hint', { branch: registration.homeName })}
        error={problem?.of('body.expectedBackOn')}
      >
        {(attributes) => (
          <input
            {...attributes}
            type="date"
            min={outOn}
            value={backOn}
            onChange={(event) => answers.change({ backOn: event.target.value })}
          />
        )}
      </Field>
    </FormSheet>
  )
}
