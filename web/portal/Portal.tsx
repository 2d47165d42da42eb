import { lazy, type ReactElement, Suspense, useEffect } from 'react'
import { Logo, useBranding } from '../shared/branding.tsx'
import { useT } from '../shared/i18n.ts'
import { LanguageSwitch } from '../shared/LanguageSwitch.tsx'
import { SiteFooter, SiteNotice } from '../shared/siteInfo.tsx'
import { entries, type Entry, type EntryKey, sections } from './entries.ts'
import { Picture } from './Picture.tsx'
import './portal.css'

const DemoLink = lazy(async () => ({ default: (await import('../shared/demo/DemoLink.tsx')).DemoLink }))
const OldDemoNotice = lazy(async () => ({ default: (await import('../shared/demo/OldDemoNotice.tsx')).OldDemoNotice }))
const TourCards = lazy(async () => ({ default: (await import('../shared/demo/TourCards.tsx')).TourCards }))

/** The browser has looked for the address's anchor before the page was rendered. */
function scrollIfLinked(heading: HTMLElement | null): void {
  if (location.hash === `#${heading?.id}`) heading?.scrollIntoView()
}

export function Portal(): ReactElement {
  const t = useT()
  const { isDemo } = useBranding()
  const title = `${t('portal.title')} · ${t('shared.name')}`
  useEffect(() => {
    document.title = title
  }, [title])
  return (
    <>
      <header className="portal-head">
        <nav aria-label={t('portal.title')}>
          <Logo size={32} />
          <b>{t('shared.name')}</b>
          <a href="/help/">{t('portal.help')}</a>
          <LanguageSwitch />
          <a href="/console">{t('portal.signIn')}</a>
        </nav>
        <h1>{t('portal.heading')}</h1>
        <p>{t(isDemo ? 'portal.demoLead' : 'portal.lead')}</p>
      </header>
      <main className="portal-main">
        <Section name="apps" />
        <SiteNotice />
        <Suspense>{isDemo && <OldDemoNotice />}</Suspense>
        {isDemo && (
          <section aria-labelledby="tours">
            <h2 id="tours" ref={scrollIfLinked}>
              {t('portal.tours')}
            </h2>
            <Suspense>
              <TourCards />
            </Suspense>
          </section>
        )}
        <Section name="modules" />
        <Section name="centres" />
        <Section name="residents" />
        <Section name="networks" />
      </main>
      <SiteFooter />
    </>
  )
}

function Section({ name }: { name: keyof typeof sections }): ReactElement {
  const t = useT()
  return (
    <section aria-labelledby={name} data-section={name}>
      <h2 id={name} className={name === 'apps' ? 'unseen' : undefined}>
        {t(`portal.sections.${name}`)}
      </h2>
      <ul>
        {sections[name].map((key) => (
          <li key={key}>
            <EntryCard name={key} />
          </li>
        ))}
      </ul>
    </section>
  )
}

function EntryCard({ name }: { name: EntryKey }): ReactElement {
  const t = useT()
  const { isDemo } = useBranding()
  const { href, demo }: Entry = entries[name]
  const content = (
    <>
      <Picture name={name} />
      <span>
        <b>{t(`portal.entries.${name}.name`)}</b>
        <small>{t(`portal.entries.${name}.about`)}</small>
      </span>
    </>
  )
  if (!isDemo || demo === undefined) return <a href={href}>{content}</a>
  return (
    <Suspense
      fallback={
        <button type="button" disabled>
          {content}
        </button>
      }
    >
      <DemoLink target={demo}>{content}</DemoLink>
    </Suspense>
  )
}
