/** The demo's part of the sign-in page: the guided tours with their first user, and all other users folded away. */
import { type ReactElement, useEffect, useEffectEvent } from 'react'
import type { ReturnsOf } from '#contract/operation'
import type { listDemoPeople } from '#contract/portal/identity'
import { setLanguage, useT } from '../i18n.ts'
import { OldDemoNotice } from './OldDemoNotice.tsx'
import { TourCards } from './TourCards.tsx'
import { tourStarts } from './tourStarts.ts'
import './translations.ts'
import './demo.css'

export type DemoPerson = ReturnsOf<typeof listDemoPeople>['items'][number]

interface DemoSignInProps {
  people: readonly DemoPerson[]
  app: DemoPerson['face']
  busy: boolean
  onChoose: (phone: string) => void
}

export function DemoSignIn({ people, app, busy, onChoose }: DemoSignInProps): ReactElement {
  const t = useT()
  // A link from the extranet's demo to the intranet's names its user and language.
  const chooseLinkedUser = useEffectEvent(() => {
    const address = new URL(location.href)
    const linked = people.find(({ phone }) => phone === address.searchParams.get('demoUser'))
    if (linked === undefined) return
    const language = address.searchParams.get('language')
    if (language === 'zh' || language === 'en') void setLanguage(language).catch(() => {})
    for (const name of ['demoUser', 'language']) address.searchParams.delete(name)
    history.replaceState(history.state, '', address)
    onChoose(linked.phone)
  })
  useEffect(() => chooseLinkedUser(), [])
  return (
    <section className="sign-in-demo" aria-label={t('shared.signIn.demo')}>
      <h2>{t('shared.signIn.demo')}</h2>
      <p>{t('shared.signIn.demoNote')}</p>
      <OldDemoNotice />
      <TourCards />
      <details open={people.every(({ phone }) => phone !== tourStarts.village.phone)}>
        <summary>{t('demo.allPeople', { total: people.length })}</summary>
        <div className="demo-people">
          {[...new Set(people.map(({ labels }) => t(labels.tale)))].map((scenario) => (
            <section key={scenario} aria-label={scenario}>
              <h3>{scenario}</h3>
              {people
                .filter(({ labels }) => t(labels.tale) === scenario)
                .map((person) => (
                  <button key={person.phone} type="button" disabled={busy} data-phone={person.phone} onClick={() => onChoose(person.phone)}>
                    <b>{person.name}</b> <small>{t(person.labels.post)}</small>{' '}
                    {person.face !== app && <small>({t(`shared.face.${person.face}`)})</small>}
                    <small>{t(person.labels.story)}</small>
                  </button>
                ))}
            </section>
          ))}
        </div>
      </details>
    </section>
  )
}
