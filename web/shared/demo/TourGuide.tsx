/** The card of a running tour: what to do in this step, and one button per role. */
import { type ReactElement, useState } from 'react'
import { listDemoPeople } from '#contract/portal/identity'
import { countPendingCommands } from '../client.ts'
import { saveLocal } from '../device.ts'
import { dynamicKey, useT } from '../i18n.ts'
import { useAsyncAction, useOperation } from '../query.ts'
import { findCurrentStep, listSteps, openStep, type TourStep } from './tours.ts'
import './guideTranslations.ts'
import './translations.ts'
import './demo.css'

export function TourGuide(): ReactElement | null {
  const t = useT()
  const people = useOperation(listDemoPeople, {}).data?.items ?? []
  const { run, busy, problem } = useAsyncAction(openStep)
  const [state, setState] = useState<'running' | 'unsent' | 'ended'>('running')
  const current = findCurrentStep(people)
  if (current === undefined || state === 'ended') return null
  const steps = listSteps(current.tour, people)

  function switchTo(step: TourStep): void {
    if (countPendingCommands() > 0) setState('unsent')
    else void run(step).catch(() => {})
  }
  function end(): void {
    saveLocal('tour', null)
    setState('ended')
  }
  return (
    <aside className="tour-guide" aria-label={t('demoGuide.guide')}>
      <details open>
        <summary>
          {t('demoGuide.progress', { title: t(`demo.tours.${current.tour}.title`), step: current.index + 1, total: steps.length })}
        </summary>
        <p>{t(dynamicKey(`demoGuide.steps.${current.tour}.${current.index}`))}</p>
        <div>
          {steps.map((step) => (
            <button
              key={step.index}
              type="button"
              title={step.person.post}
              disabled={busy}
              aria-current={step.index === current.index ? 'step' : undefined}
              onClick={() => switchTo(step)}
            >
              {step.index + 1} {step.person.name}
            </button>
          ))}
          <button type="button" onClick={end}>
            {t('demoGuide.end')}
          </button>
        </div>
        {(problem || state === 'unsent') && <p role="alert">{problem?.message ?? t('demoGuide.unsent')}</p>}
      </details>
    </aside>
  )
}
