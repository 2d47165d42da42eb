/** One card for each guided tour whose first user exists. The intranet has none. */
import type { ReactElement } from 'react'
import { listDemoPeople } from '#contract/portal/identity'
import { useT } from '../i18n.ts'
import { useAsyncAction, useOperation } from '../query.ts'
import { openAsDemoUser } from './signIn.ts'
import { type TourId, tourStarts } from './tourStarts.ts'
import './translations.ts'
import './demo.css'

export function TourCards(): ReactElement {
  const t = useT()
  const people = useOperation(listDemoPeople, {}).data?.items
  const start = useAsyncAction((tour: TourId) => openAsDemoUser(tourStarts[tour], `tour=${tour}`))
  return (
    <>
      <div className="tour-cards">
        {(Object.keys(tourStarts) as TourId[]).map((tour) => {
          const person = people?.find(({ phone }) => phone === tourStarts[tour].phone)
          return (
            person && (
              <button key={tour} type="button" disabled={start.busy} onClick={() => void start.run(tour).catch(() => {})}>
                <b>{t(`demo.tours.${tour}.title`)}</b>
                <small>{t(`demo.tours.${tour}.about`)}</small>
                <span>
                  {person.name} <small>{t(person.labels.post)}</small>
                </span>
                <i>{t('demo.start')}</i>
              </button>
            )
          )
        })}
      </div>
      {start.problem && <p role="alert">{start.problem.message}</p>}
    </>
  )
}
