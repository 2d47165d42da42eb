import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import type { Answers } from '#procedures'
import { type FillableForm, fillableKey, toRenderedForm } from '../../../shared/administration/forms/forms.ts'
import { newIdWithoutTime } from '../../../shared/anonymousId.ts'
import type { Problem } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { getSyncState } from '../../../shared/offline/syncState.ts'
import { useSession } from '../../../shared/session.tsx'
import { Loading } from '../../../shared/states.tsx'
import { ShortForm } from '../../core/cases/ShortForm.tsx'
import { submitSurvey, useQueuedSurveys } from './anonymousQueue.ts'
import { useAnsweredSurveys } from './localReplies.ts'

/** An anonymous survey. It does not use `useAction`, whose signed-in refetch right after the reply would point to the sender. */
export function SurveyForm({ form }: { form: FillableForm }): ReactElement {
  const t = useT()
  const { id: formId, version, design, ticket } = form
  const { accountId } = useSession().me
  const answered = useAnsweredSurveys()
  const queued = useQueuedSurveys(accountId).find(({ input }) => input.params.formId === formId)
  const rejected = queued?.refusal === undefined ? undefined : queued.input.body
  const [replyId] = useState(() => rejected?.replyId ?? newIdWithoutTime())
  const [state, setState] = useState<'editing' | 'sending' | 'sent'>('editing')
  const [problem, setProblem] = useState<Problem | null>(null)
  async function send(answers: Answers, clearDraft: () => void): Promise<void> {
    setState('sending')
    const deviceAt = new Date(Date.now() + (getSyncState().offsetMs ?? 0)).toISOString()
    try {
      await submitSurvey(accountId, {
        title: design.title,
        input: { params: { formId }, body: { replyId, ticket: ticket ?? '', version, answers, deviceAt } },
      })
      clearDraft()
      answered.keep([...(answered.value ?? []), formId])
      setState('sent')
    } catch (error) {
      setProblem(error as Problem)
      setState('editing')
    }
  }
  if (answered.value === undefined) return <Loading />
  if (rejected === undefined && (state === 'sent' || (!design.repeatable && answered.value?.includes(formId))))
    return (
      <>
        <p className="card lead" role="status">
          {t(queued ? 'officeForms.queued' : 'officeForms.surveySent')}
        </p>
        <Link href="/forms" className="button outline wide">
          {t('officeForms.toList')}
        </Link>
      </>
    )
  return (
    <div className="stack designed-form">
      {rejected && <p className="wrong">{queued?.refusal}</p>}
      <ShortForm
        form={toRenderedForm(design)}
        name={fillableKey(form)}
        act={t('officeForms.submit')}
        before={rejected?.answers ?? {}}
        busy={state === 'sending'}
        problem={problem}
        onSend={(answers, clear) => void send(answers, clear)}
      />
    </div>
  )
}
