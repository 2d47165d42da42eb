/** One card for each guided tour, with its first user. */
import type { ReactElement } from 'react'
import { listDemoPeople } from '#contract/portal/identity'
import { useT } from '../i18n.ts'
import { useAsyncAction, useOperation } from '../query.ts'
import { listFirstSteps, openStep } from './tours.ts'
import './translations.ts'
import './demo.css'

export function TourCards(): ReactElement {
  const t = useT()
  const people = useOperation(listDemoPeople, {}).data?.items ?? []
  const start = useAsyncAction(openStep)
  return (
    <>
      <div className="tour-cards">
        {listFirstSteps(people).map((step) => (
          <button key={step.tour} type="button" disabled={start.busy} onClick={() => void start.run(step).catch(() => {})}>
            <b>{t(`demo.tours.${step.tour}.title`)}</b>
            <small>{t(`demo.tours.${step.tour}.about`)}</small>
            <span>
              {step.person.name} <small>{step.person.post}</small>
            </span>
            <i>{t('demo.start')}</i>
          </button>
        ))}
      </div>
      {start.problem && <p role="alert">{start.problem.message}</p>}
    </>
  )
}
