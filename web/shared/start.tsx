/** Starts a front-end app: applies the theme, loads translations, and renders the page inside the error boundary and the query client. */
import { QueryClientProvider } from '@tanstack/react-query'
import { StrictMode, Suspense, type ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import 'virtual:/tokens.css'
import './faces.css'
import { useBranding } from './branding.tsx'
import { loadLocal } from './device.ts'
import { initTranslations, type Translations } from './i18n.ts'
import { watchExternalLinks } from './externalLinks.ts'
import { refreshInstallation } from './installation.ts'
import { initAppearance, type ThemeChoice } from './appearance.ts'
import { newQueryClient } from './query.ts'
import { prefetchCurrentUser } from './session.tsx'
import { AppErrorBoundary } from './AppErrorBoundary.tsx'
import { lazyExtra } from './lazyPage.ts'

// The tours are not stored for offline use, and a page must open without them.
const TourGuide = lazyExtra(async () => (await import('./demo/tours/TourGuide.tsx')).TourGuide)
const DemoProgress = lazyExtra(async () => (await import('./demo/DemoProgress.tsx')).DemoProgress)

/** Read once, because another tab can end the tour, and the guide must then say so. */
const hasTour = loadLocal('tour') !== null

function DemoNotices(): ReactNode {
  const { demoPercent, isDemo } = useBranding()
  return (
    <>
      <Suspense>{demoPercent !== undefined && <DemoProgress percent={demoPercent} />}</Suspense>
      <Suspense>{isDemo && hasTour && <TourGuide />}</Suspense>
    </>
  )
}

interface WebAppOptions {
  name: 'mobile' | 'console' | 'screen' | 'portal'
  /** The theme for users who have not chosen one. Defaults to the system theme. */
  unchosen?: ThemeChoice
  zh: Translations
  english: () => Promise<Translations>
  page: ReactNode
}

export async function startWebApp({ name, unchosen, zh, english, page }: WebAppOptions): Promise<void> {
  const queries = newQueryClient()
  prefetchCurrentUser(queries)
  void refreshInstallation()
  watchExternalLinks()
  initAppearance(unchosen)
  await initTranslations(zh, english)
  document.documentElement.classList.add(name)
  const root = document.querySelector('#root')
  if (root === null) throw new Error('the page has no root')
  createRoot(root).render(
    <StrictMode>
      <AppErrorBoundary home={name === 'mobile' ? '/' : `/${name}`}>
        <QueryClientProvider client={queries}>
          <DemoNotices />
          {page}
        </QueryClientProvider>
      </AppErrorBoundary>
    </StrictMode>,
  )
}
