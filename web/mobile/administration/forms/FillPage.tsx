import { type ReactElement, useState } from 'react'
import { Redirect, useLocation, useSearchParams, Link } from 'wouter'
import { getMyForm, listMyForms } from '#contract/administration/forms'
import { type Answers, getAttachedFiles } from '#procedures'
import { FormIntro } from '../../../shared/administration/forms/FormIntro.tsx'
import { createReplyTarget, type FillableForm, fillableKey } from '../../../shared/administration/forms/forms.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { loadDraft, saveDraft } from '../../../shared/offline/drafts.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty, Loading } from '../../../shared/states.tsx'
import { useHideTask } from '../../../shared/useHideTask.ts'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { today } from '../../ui/days.ts'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useStoredOperation } from '../../ui/useStoredOperation.ts'
import { discardKeptFile } from '../../../shared/offline/keepFile.ts'
import { draftKeyOf, isReplyTo, useUnsentReplies } from './localReplies.ts'
import { ReplyForm } from './ReplyForm.tsx'
import { SurveyForm } from './SurveyForm.tsx'
import { ReplyAnswers } from '../../../shared/administration/forms/ReplyView.tsx'

/** Takes the form from the user's list, which each sync stores, so that it also opens for the first time without a network. */
export function FillPage({ formId }: { formId: string }): ReactElement {
  const organisationId = useSearchParams()[0].get('of') ?? undefined
  const { open } = useSync()
  const { data, isFetched } = useOperation(listMyForms, {})
  const form = data?.items.find((each) => each.id === formId && [undefined, each.organisationId].includes(organisationId))
  if (!open || !isFetched) return <Loading />
  return form ? <LoadedForm key={fillableKey(form)} form={form} /> : <UnlistedForm formId={formId} organisationId={organisationId} />
}

/** A form that has closed, or that is reached only by its link. */
function UnlistedForm({ formId, organisationId }: { formId: string; organisationId: string | undefined }): ReactElement {
  const t = useT()
  const request = useStoredOperation(getMyForm, { params: { formId }, query: { organisationId } })
  if (request.data !== undefined) return <LoadedForm form={request.data} />
  return (
    <Page title={t('officeForms.title')} back="/forms">
      {request.error?.code === 'NOT_FOUND' ? (
        <Empty text={t('officeForms.notOffered')} />
      ) : (
        <QueryBoundary request={request}>{() => null}</QueryBoundary>
      )}
    </Page>
  )
}

function LoadedForm({ form }: { form: FillableForm }): ReactElement {
  const t = useT()
  const [, navigate] = useLocation()
  const { accountId } = useSession().me
  const { design } = form
  useHideTask(`form-new:${form.id}`, design.audience === 'MEMBERS')
  // Read once: the reply being written also passes through the outbox, and becomes a draft.
  const [unsent] = useState(useUnsentReplies().filter((reply) => isReplyTo(reply, form) && reply.revision === 0))
  const [hasDraft, setHasDraft] = useState(() => loadDraft(accountId, draftKeyOf(form)) !== null)
  const rejected = unsent.find(({ state }) => state === 'rejected')
  const [replyId] = useState(() => rejected?.id ?? newId())
  function discardDraft(): void {
    for (const { fileId } of getAttachedFiles((loadDraft(accountId, draftKeyOf(form)) ?? {}) as Answers)) discardKeptFile(fileId)
    saveDraft(accountId, draftKeyOf(form), null)
    setHasDraft(false)
  }
  const existingId = form.replyId ?? unsent.find(({ state }) => state === 'queued')?.id
  if (existingId !== undefined && !design.repeatable) {
    const href = `/forms/replies/${existingId}`
    if (rejected?.version !== form.version || existingId === replyId) return <Redirect to={href} replace />
    return (
      <Page title={design.title} back="/forms">
        <p className="card wait-edge">{t('officeForms.alreadyAnswered')}</p>
        <ReplyAnswers design={design} answers={rejected.answers} />
        <Link href={href} className="button wide">
          {t('officeForms.toExisting')}
        </Link>
      </Page>
    )
  }
  return (
    <Page key={String(hasDraft)} title={design.title} back="/forms">
      <FormIntro form={form} />
      {hasDraft && !design.anonymous && <DraftNotice onDiscard={discardDraft} />}
      {!form.isOpen && <Empty text={t('officeForms.closed')} />}
      {form.isOpen && design.anonymous && <SurveyForm form={form} />}
      {form.isOpen && !design.anonymous && (
        <ReplyForm
          target={createReplyTarget(form, replyId, today())}
          draftName={fillableKey(form)}
          onSent={() => navigate(`/forms/replies/${replyId}`, { replace: true })}
        />
      )}
    </Page>
  )
}

function DraftNotice({ onDiscard }: { onDiscard: () => void }): ReactElement {
  const t = useT()
  const [isConfirming, setConfirming] = useState(false)
  const discard = t('officeForms.discardDraft')
  return (
    <div className="apart">
      <span className="note">{t('officeForms.draftRestored')}</span>
      <button type="button" className="text" onClick={() => setConfirming(true)}>
        {discard}
      </button>
      {isConfirming && (
        <ConfirmSheet
          title={discard}
          submitLabel={discard}
          back={t('formFields.cancel')}
          busy={false}
          problem={null}
          onConfirm={onDiscard}
          onClose={() => setConfirming(false)}
        >
          <p>{t('officeForms.discardEffect')}</p>
        </ConfirmSheet>
      )}
    </div>
  )
}
