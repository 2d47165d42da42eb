/** A gathering's progress, with a button for the next step and links for other actions. */
import { Button } from 'antd'
import { useEffect, useRef, useState } from 'react'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useGatheringActions } from '../../../../shared/party-life/meetings/steps.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { StepReasonForm } from './StepReasonForm.tsx'
import '../../../../shared/party-life/meetings/sharedTranslations.ts'

const steps = ['plan', 'notify', 'roll', 'record', 'confirm', 'archive'] as const

const actionsWithReason = ['postpone', 'cancel', 'void'] as const

/** Number of completed steps in each state. */
const completedSteps: Record<Gathering['state'], number> = {
  PLANNED: 1,
  POSTPONED: 1,
  CANCELLED: 1,
  NOTIFIED: 2,
  IN_PROGRESS: 2,
  DRAFT_MINUTES: 4,
  CONFIRMED: 5,
  ARCHIVED: 6,
}

export function GatheringProgress({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const done = completedSteps[gathering.state]
  const section = useRef<HTMLElement>(null)
  // The clicked button has disappeared, so move the focus to the next step's button.
  useEffect(() => {
    if (document.activeElement === document.body) section.current?.querySelector('button')?.focus({ preventScroll: true })
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- rerun when the state changes
  }, [gathering.state])
  return (
    <section ref={section} className="steps" aria-labelledby="steps">
      <h3 id="steps">{t('console.steps.title')}</h3>
      <ol>
        {steps.map((step, n) => (
          <li key={step} data-done={n < done ? '' : undefined} aria-current={n === done ? 'step' : undefined}>
            <i aria-hidden="true">{n < done ? '✓' : n + 1}</i>
            {t(`console.steps.${step}`)}
            {n < done && <span className="unseen">{t('console.steps.done')}</span>}
          </li>
        ))}
      </ol>
      <NextActions gathering={gathering} />
    </section>
  )
}

function NextActions({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const toast = useToast()
  const { can, notify, start, takeBack, archive, writesUp, later, busy, problem } = useGatheringActions(gathering)
  const [calling, setCalling] = useState<(typeof actionsWithReason)[number] | null>(null)
  const offered = actionsWithReason.filter((action) => can(action))
  /** Runs a step and shows a toast, with undo if possible. Errors appear above the buttons. */
  const withToast = (step: () => Promise<unknown>, done: string, undo?: () => void) => () => {
    const then = () => toast(done, undo)
    step().then(then, () => {})
  }
  const undoStart = withToast(takeBack, t('console.steps.takenBack'))
  if (gathering.state === 'CANCELLED') return <p>{t('console.steps.cancelled', { reason: gathering.cancelReason })}</p>
  return (
    <>
      <FormError problem={problem} />
      <div className="buttons">
        {archive && (
          <Button type="primary" loading={busy} onClick={withToast(archive, t('console.steps.archived'))}>
            {t('console.steps.doArchive')}
          </Button>
        )}
        {notify && (
          <Button type="primary" loading={busy} onClick={withToast(notify, t('console.steps.notified'))}>
            {t('console.steps.doNotify')}
          </Button>
        )}
        {start && (
          <Button type={notify ? 'default' : 'primary'} loading={busy} onClick={withToast(start, t('console.steps.started'), undoStart)}>
            {writesUp ?? t('console.steps.doStart')}
          </Button>
        )}
      </div>
      {can('takeBack') && (
        <p className="buttons">
          <button type="button" className="link" disabled={busy} onClick={undoStart}>
            {t('shared.begin.notYet')}
          </button>
        </p>
      )}
      {can('start') && <p className="quiet">{later || t('console.steps.startNote')}</p>}
      {offered.length > 0 &&
        (calling === null || !can(calling) ? (
          <p className="buttons">
            {offered.map((what) => (
              <button key={what} type="button" className="link" onClick={() => setCalling(what)}>
                {t(`shared.calling.${what}.title`)}
              </button>
            ))}
          </p>
        ) : (
          <StepReasonForm what={calling} gathering={gathering} onDone={() => setCalling(null)} />
        ))}
    </>
  )
}
