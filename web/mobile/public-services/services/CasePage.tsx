/** Detail page of the user's or their organisation's case: current handler, deadline, history and available steps. */
import { lazy, Suspense, useState } from 'react'
import { Link, Redirect, useLocation, useSearch } from 'wouter'
import { moveMyCase, openMyCase } from '#contract/core/cases'
import type { CaseDetail } from '../../../shared/core/cases/caseAnswers.ts'
import { entriesBesidePanel, findCasePanel } from '../../../shared/core/cases/casePanels.ts'
import { useGuide } from '../../../shared/core/cases/useGuide.ts'
import { ElectionPart, ElectionStep, isElection, isElectionStep } from '../../../shared/membership/elections/lazy.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import type { Answers } from '#procedures'
import { loadDraft, saveDraft } from '../../../shared/offline/drafts.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { OrganisationPostScope, useSession } from '../../../shared/session.tsx'
import { Failed, Loading } from '../../../shared/states.tsx'
import { Page } from '../../ui/Page.tsx'
import { PlaceLink } from '../../ui/PlaceLink.tsx'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { useRejectedCommand } from '../../portal/sync/useRejectedCommand.ts'
import { WishSummary } from '../partnerships/WishSummary.tsx'
import { CaseStatusView } from './CaseStatusView.tsx'
import { AttachmentStoreContext } from '../../../shared/core/cases/useFileUpload.ts'
import { ownCaseAttachments } from './ownCaseAttachments.ts'
import { StepForm } from './StepForm.tsx'
import { useCase } from './useCase.ts'
import { requestId } from '../../../shared/requestId.ts'

// These chunks may fail to load offline. Rating and voiding need a connection anyway, so render nothing.
const OwnCaseRating = lazy(() =>
  import('../ratings/Rate.tsx').then(
    ({ OwnCaseRating: part }) => ({ default: part }),
    () => ({ default: () => <></> }),
  ),
)

const VoidStepCard = lazy(() =>
  import('./VoidStepCard.tsx').then(
    ({ VoidStepCard: part }) => ({ default: part }),
    () => ({ default: () => <></> }),
  ),
)

export function CasePage({ caseId }: { caseId: string }) {
  const of = new URLSearchParams(useSearch()).get('of')
  if (of === null)
    return (
      <AttachmentStoreContext value={ownCaseAttachments}>
        <LoadedCase caseId={caseId} of={null} />
      </AttachmentStoreContext>
    )
  return (
    <OrganisationPostScope organisationId={of}>
      <LoadedCase caseId={caseId} of={of} />
    </OrganisationPostScope>
  )
}

function LoadedCase({ caseId, of }: { caseId: string; of: string | null }) {
  const t = useT()
  const localize = useLocalize()
  const [, navigate] = useLocation()
  const step = new URLSearchParams(useSearch()).get('step')
  const { me } = useSession()
  const casePath = (next?: string) => {
    const search = new URLSearchParams({ ...(of === null ? {} : { of }), ...(next === undefined ? {} : { step: next }) }).toString()
    return `/cases/${caseId}${search === '' ? '' : `?${search}`}`
  }
  const draft = `case.${caseId}.${step}`
  const caseState = useCase(caseId, of)
  const { asked } = caseState
  const { reached } = useSync()
  const rejectedStep = useRejectedCommand(moveMyCase, { caseId })
  const rejected = useRejectedCommand(openMyCase, { caseId }) ?? rejectedStep
  const caseData = asked.data
  // If the rejected step can no longer be taken, link to the outbox page, where the user can review and discard it.
  const canRetry =
    caseData === undefined || caseData.number === '' || caseData.steps.some(({ step: one }) => one === rejectedStep?.body.step)
  const guide = useGuide(caseData)
  const chosen = caseData?.steps.find((one) => one.step === step)
  if (of !== null && caseData !== undefined && chosen !== undefined && isElectionStep(caseData.procedure, chosen))
    return (
      <Page title={localize(chosen.words)} back={casePath()}>
        <Suspense fallback={<Loading />}>
          <ElectionStep
            organisationId={of}
            whole={caseData}
            step={chosen}
            PlaceLink={PlaceLink}
            onDone={() => navigate(casePath(), { replace: true })}
          />
        </Suspense>
      </Page>
    )
  if (caseData !== undefined && guide !== undefined && caseData.steps.some((one) => one.step === step)) {
    const retried = rejectedStep?.body.step === step ? rejectedStep : undefined
    return (
      <StepForm
        whole={caseData}
        guide={guide}
        step={step ?? ''}
        summary={
          caseData.procedure === 'wish' && caseData.state === 'DELIVERED' ? (
            <WishSummary organisationId={of} caseDetail={caseData} />
          ) : undefined
        }
        kept={(loadDraft(me.accountId, draft) as Answers | null) ?? retried?.body.answers ?? null}
        onKeep={(answers) => saveDraft(me.accountId, draft, answers)}
        back={casePath()}
        busy={caseState.busy}
        problem={caseState.problem}
        rejectedEntryId={retried?.params.entryId}
        take={caseState.take}
        onDone={() => navigate(casePath(), { replace: true })}
      />
    )
  }
  if (caseData?.procedure === 'report' && guide !== undefined) return <Redirect to={`/reports/${caseId}?of=${of}`} replace />
  if (caseData?.procedure === 'admission') return <Redirect to={`/admissions/${caseId}?of=${of}`} replace />
  const panel = of === null || caseData === undefined ? undefined : findCasePanel(caseData.procedure)
  const atOnce = {
    ...caseState,
    // The error is shown beside the button.
    take: (one: string) =>
      void caseState
        .take(requestId(location.pathname, one, caseData?.entries.length), { step: one, answers: {}, seen: caseData?.entries.length ?? 0 })
        .catch(() => {}),
  }
  // Text from the user's draft for a step that another user has taken in the meantime.
  const unsent =
    step === null ? [] : Object.values((loadDraft(me.accountId, draft) as Answers | null) ?? {}).filter((one) => typeof one === 'string')
  return (
    <Page
      title={caseData === undefined ? t('mobile.services.title') : localize(caseData.words)}
      back={of === null ? '/services' : '/organisation/cases'}
    >
      {chosen !== undefined && !reached && (
        <p className="wrong" role="alert">
          {t('shared.notReached')}
        </p>
      )}
      {caseData !== undefined && chosen === undefined && unsent.length > 0 && (
        <section className="card" role="alert">
          <p>{t('mobile.services.overtaken')}</p>
          {unsent.map((text) => (
            <blockquote key={text}>{text}</blockquote>
          ))}
        </section>
      )}
      {rejected !== undefined && (
        <section className="card" role="alert">
          <h2>{t('mobile.services.refused')}</h2>
          <p>{rejected.problem.fields[0]?.message ?? rejected.problem.message}</p>
          <Link href={canRetry ? rejected.page : '/sync'} className="button wide">
            {t(canRetry ? 'mobile.sync.again' : 'mobile.duty.look')}
          </Link>
        </section>
      )}
      {caseData === undefined &&
        rejected === undefined &&
        (asked.error ? <Failed problem={asked.error} retry={() => void asked.refetch()} /> : <Loading />)}
      {caseData !== undefined && (rejected === undefined || caseData.number !== '') && (
        <CaseStatusView
          whole={panel ? { ...caseData, entries: entriesBesidePanel(caseData) } : caseData}
          guide={guide}
          stepAt={casePath}
          partAt={({ id }) => casePath().replace(caseId, id)}
          atOnce={atOnce}
          paper={caseState.paper}
          file={caseState.file}
          afterwards={
            <Suspense>
              {of !== null && panel && <panel.Panel organisationId={of} caseDetail={caseData} />}
              {caseData.procedure === 'wish' && <WishSummary organisationId={of} caseDetail={caseData} />}
              {of === null && caseData.procedure === 'talent' && caseData.certified && caseData.end === null && (
                <Link href="/talent" className="button outline wide">
                  {t('mobile.services.byCard')}
                </Link>
              )}
              {of === null && caseData.organisationId === null && caseData.end !== null && <OwnCaseRating caseId={caseId} />}
              {of !== null && isElection(caseData.procedure) && <ElectionPart organisationId={of} whole={caseData} PlaceLink={PlaceLink} />}
            </Suspense>
          }
        >
          <OptionalSteps whole={caseData} shown={caseState} stepAt={casePath} />
          <Suspense>{of !== null && <VoidStepCard organisationId={of} caseId={caseId} entryId={caseData.ownEntryId} />}</Suspense>
        </CaseStatusView>
      )}
    </Page>
  )
}

interface OptionalStepsProps {
  whole: CaseDetail
  shown: ReturnType<typeof useCase>
  stepAt: (step: string) => string
}

/** Buttons for optional steps. A step without a form asks for confirmation, because it cannot be undone. */
function OptionalSteps({ whole, shown, stepAt }: OptionalStepsProps) {
  const t = useT()
  const localize = useLocalize()
  const [pendingStep, setPendingStep] = useState<CaseDetail['steps'][number]>()
  async function submitStep(step: string) {
    try {
      await shown.take(requestId(location.pathname, step, whole.entries.length), { step, answers: {}, seen: whole.entries.length })
      setPendingStep(undefined)
    } catch {
      // The error is shown in the dialog.
    }
  }
  return (
    <>
      {whole.steps
        .filter(({ quiet }) => quiet)
        .map((step) =>
          step.form === null ? (
            <button key={step.step} type="button" className="text more" onClick={() => setPendingStep(step)}>
              {localize(step.words)}
            </button>
          ) : (
            <Link key={step.step} href={stepAt(step.step)} className="button outline wide">
              {localize(step.words)}
            </Link>
          ),
        )}
      {pendingStep !== undefined && (
        <ConfirmSheet
          title={localize(pendingStep.words)}
          submitLabel={localize(pendingStep.words)}
          back={t('mobile.services.keep')}
          busy={shown.busy}
          problem={shown.problem}
          onClose={() => setPendingStep(undefined)}
          onConfirm={() => void submitStep(pendingStep.step)}
        >
          <p>{t('mobile.services.noWayBack')}</p>
        </ConfirmSheet>
      )}
    </>
  )
}
