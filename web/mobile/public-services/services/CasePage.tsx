/** Detail page of the user's or their organisation's case: current handler, deadline, history and available steps. */
import { lazy, Suspense, useState } from 'react'
import { Link, Redirect, useLocation, useSearch } from 'wouter'
import type { CaseShown } from '../../../shared/core/cases/said.ts'
import { useGuide } from '../../../shared/core/cases/useGuide.ts'
import { newId } from '../../../shared/device.ts'
import { ElectionPart, ElectionStep, isElectionStep } from '../../../shared/membership/elections/late.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import type { Answers } from '#procedures'
import { draftOf, keepDraft } from '../../../shared/offline/drafts.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { InPostAt, useSession } from '../../../shared/session.tsx'
import { Failed, Loading } from '../../../shared/states.tsx'
import { Page } from '../../ui/Page.tsx'
import { PlaceLink } from '../../ui/PlaceLink.tsx'
import { Sure } from '../../ui/Sure.tsx'
import { pageOf } from '../../portal/sync/kinds.ts'
import { CaseStands } from './CaseStands.tsx'
import { StepForm } from './StepForm.tsx'
import { useCase } from './useCase.ts'

// The chunk may fail to load offline. Rating needs a connection anyway, so render nothing.
const RateOwn = lazy(() =>
  import('../ratings/Rate.tsx').then(
    ({ RateOwn: part }) => ({ default: part }),
    () => ({ default: () => <></> }),
  ),
)

export function CasePage({ caseId }: { caseId: string }) {
  const of = new URLSearchParams(useSearch()).get('of')
  if (of === null) return <Opened caseId={caseId} of={null} />
  return (
    <InPostAt organisationId={of}>
      <Opened caseId={caseId} of={of} />
    </InPostAt>
  )
}

function Opened({ caseId, of }: { caseId: string; of: string | null }) {
  const t = useT()
  const localize = useLocalize()
  const [, navigate] = useLocation()
  const step = new URLSearchParams(useSearch()).get('step')
  const { me } = useSession()
  const here = (next?: string) => {
    const search = new URLSearchParams({ ...(of === null ? {} : { of }), ...(next === undefined ? {} : { step: next }) }).toString()
    return `/cases/${caseId}${search === '' ? '' : `?${search}`}`
  }
  const draft = `case.${caseId}.${step}`
  const shown = useCase(caseId, of)
  const { asked } = shown
  const refused = useSync().told.find(({ act, receipt }) => receipt.outcome === 'REFUSED' && act.params['caseId'] === caseId)
  const whole = asked.data
  // If the rejected step can no longer be taken, link to the outbox page, where the user can review and discard it.
  const isOpen =
    whole === undefined ||
    whole.number === '' ||
    whole.steps.some(({ step: one }) => one === (refused?.act.body as { step?: string } | undefined)?.step)
  const guide = useGuide(whole)
  const chosen = whole?.steps.find((one) => one.step === step)
  if (of !== null && whole !== undefined && chosen !== undefined && isElectionStep(whole.procedure, chosen))
    return (
      <Page title={localize(chosen.words)} back={here()}>
        <Suspense fallback={<Loading />}>
          <ElectionStep
            organisationId={of}
            whole={whole}
            step={chosen}
            PlaceLink={PlaceLink}
            onDone={() => navigate(here(), { replace: true })}
          />
        </Suspense>
      </Page>
    )
  if (whole !== undefined && guide !== undefined && whole.steps.some((one) => one.step === step)) {
    return (
      <StepForm
        whole={whole}
        guide={guide}
        step={step ?? ''}
        kept={draftOf(me.accountId, draft) as Answers | null}
        onKeep={(answers) => keepDraft(me.accountId, draft, answers)}
        back={here()}
        busy={shown.busy}
        problem={shown.problem}
        take={shown.take}
        onDone={() => navigate(here(), { replace: true })}
      />
    )
  }
  if (whole?.procedure === 'report' && guide !== undefined) return <Redirect to={`/reports/${caseId}?of=${of}`} replace />
  if (whole?.procedure === 'admission') return <Redirect to={`/admissions/${caseId}?of=${of}`} replace />
  const atOnce = {
    ...shown,
    // The error is shown beside the button.
    take: (one: string) => void shown.take(newId(), { step: one, answers: {}, seen: whole?.entries.length ?? 0 }).catch(() => {}),
  }
  // Text from the user's draft for a step that another user has taken in the meantime.
  const unsent =
    step === null ? [] : Object.values((draftOf(me.accountId, draft) as Answers | null) ?? {}).filter((one) => typeof one === 'string')
  return (
    <Page
      title={whole === undefined ? t('mobile.services.title') : localize(whole.words)}
      back={of === null ? '/services' : '/organisation/cases'}
    >
      {whole !== undefined && unsent.length > 0 && (
        <section className="card" role="alert">
          <p>{t('mobile.services.overtaken')}</p>
          {unsent.map((text) => (
            <blockquote key={text}>{text}</blockquote>
          ))}
        </section>
      )}
      {refused !== undefined && (
        <section className="card" role="alert">
          <h2>{t('mobile.services.refused')}</h2>
          <p>
            {refused.receipt.problem?.fields[0]?.message ??
              (refused.receipt.problem === null ? '' : localize(refused.receipt.problem.title))}
          </p>
          <Link href={isOpen ? pageOf(refused.act) : '/sync'} className="button wide">
            {t(isOpen ? 'mobile.sync.again' : 'mobile.duty.look')}
          </Link>
        </section>
      )}
      {whole === undefined &&
        refused === undefined &&
        (asked.error ? <Failed problem={asked.error} retry={() => void asked.refetch()} /> : <Loading />)}
      {whole !== undefined && (refused === undefined || whole.number !== '') && (
        <CaseStands
          whole={whole}
          guide={guide}
          stepAt={here}
          partAt={({ id }) => here().replace(caseId, id)}
          atOnce={atOnce}
          paper={shown.paper}
          file={shown.file}
          afterwards={
            <Suspense>
              {of === null && whole.procedure === 'talent' && whole.certified && whole.end === null && (
                <Link href="/talent" className="button outline wide">
                  {t('mobile.services.byCard')}
                </Link>
              )}
              {of === null && whole.organisationId === null && whole.end !== null && <RateOwn caseId={caseId} />}
              {of !== null && whole.procedure === 'election' && <ElectionPart organisationId={of} whole={whole} PlaceLink={PlaceLink} />}
            </Suspense>
          }
        >
          <QuietSteps whole={whole} shown={shown} stepAt={here} />
        </CaseStands>
      )}
    </Page>
  )
}

interface QuietStepsProps {
  whole: CaseShown
  shown: ReturnType<typeof useCase>
  stepAt: (step: string) => string
}

/** Buttons for optional steps. A step without a form asks for confirmation, because it cannot be undone. */
function QuietSteps({ whole, shown, stepAt }: QuietStepsProps) {
  const t = useT()
  const localize = useLocalize()
  const [sure, setSure] = useState<CaseShown['steps'][number]>()
  async function act(step: string) {
    try {
      await shown.take(newId(), { step, answers: {}, seen: whole.entries.length })
      setSure(undefined)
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
            <button key={step.step} type="button" className="text more" onClick={() => setSure(step)}>
              {localize(step.words)}
            </button>
          ) : (
            <Link key={step.step} href={stepAt(step.step)} className="button outline wide">
              {localize(step.words)}
            </Link>
          ),
        )}
      {sure !== undefined && (
        <Sure
          title={localize(sure.words)}
          act={localize(sure.words)}
          back={t('mobile.services.keep')}
          busy={shown.busy}
          problem={shown.problem}
          onClose={() => setSure(undefined)}
          onAct={() => void act(sure.step)}
        >
          <p>{t('mobile.services.noWayBack')}</p>
        </Sure>
      )}
    </>
  )
}
