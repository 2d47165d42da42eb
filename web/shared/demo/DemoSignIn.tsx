/** The demo's part of the sign-in page: four guided tours with their first user, and all other users folded away. */
import type { ReactElement } from 'react'
import { useT } from '../i18n.ts'
import { useAsyncAction } from '../query.ts'
import { type DemoPerson, listSteps, openStep, tourIds } from './tours.ts'
import './translations.ts'
import './demo.css'

interface DemoSignInProps {
  people: readonly DemoPerson[]
  app: DemoPerson['face']
  busy: boolean
  onChoose: (phone: string) => void
}

export function DemoSignIn({ people, app, busy, onChoose }: DemoSignInProps): ReactElement {
  const t = useT()
  const start = useAsyncAction(openStep)
  const firstSteps = tourIds.flatMap((tour) => listSteps(tour, people)[0] ?? [])
  return (
    <section className="sign-in-demo" aria-label={t('shared.signIn.demo')}>
      <h2>{t('shared.signIn.demo')}</h2>
      <p>{t('shared.signIn.demoNote')}</p>
      <div className="tour-cards">
        {firstSteps.map((step) => (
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
      <details open={firstSteps.length === 0}>
        <summary>{t('demo.allPeople', { total: people.length })}</summary>
        <div className="demo-people">
          {[...new Set(people.map(({ tale }) => tale))].map((scenario) => (
            <section key={scenario} aria-label={scenario}>
              <h3>{scenario}</h3>
              {people
                .filter(({ tale }) => tale === scenario)
                .map((person) => (
                  <button key={person.phone} type="button" disabled={busy} data-phone={person.phone} onClick={() => onChoose(person.phone)}>
                    <b>{person.name}</b> <small>{person.post}</small>{' '}
                    {person.face !== app && <small>({t(`shared.face.${person.face}`)})</small>}
                    <small>{person.story}</small>
                  </button>
                ))}
            </section>
          ))}
        </div>
      </details>
    </section>
  )
}
