/** Entry point of the verification app. It has no session and requests no personal data. */
import '../shared/polyfills.ts'
import { lazy, StrictMode, Suspense } from 'react'
import { createRoot } from 'react-dom/client'
import 'virtual:/tokens.css'
import '../shared/faces.css'
import { startBranding } from '../shared/branding.tsx'
import zhShared from '../shared/i18n/zh/shared.json'
import zhVerify from '../shared/i18n/zh/verify.json'
import { watchExternalLinks } from '../shared/externalLinks.ts'
import { initTranslations } from '../shared/i18n.ts'
import { initAppearance } from '../shared/appearance.ts'
import { AppErrorBoundary } from '../shared/AppErrorBoundary.tsx'
import { Verify } from './Verify.tsx'
import { registerServiceWorker } from '../shared/worker/register.ts'
import './verify.css'

/** The page that a certificate's QR code opens. */
const Certificate = lazy(async () => ({ default: (await import('./Certificate.tsx')).Certificate }))

async function start(): Promise<void> {
  watchExternalLinks()
  initAppearance()
  await initTranslations({ shared: zhShared, verify: zhVerify }, async () => ({
    shared: (await import('../shared/i18n/en/shared.json')).default,
    verify: (await import('../shared/i18n/en/verify.json')).default,
  }))
  document.documentElement.classList.add('verify')
  const root = document.querySelector('#root')
  if (root === null) throw new Error('the page has no root')
  createRoot(root).render(
    <StrictMode>
      <AppErrorBoundary home="/verify">
        <Suspense>{window.location.pathname === '/verify/certificate' ? <Certificate /> : <Verify />}</Suspense>
      </AppErrorBoundary>
    </StrictMode>,
  )
}
startBranding()
void start()

// The service worker caches this page for offline use.
window.addEventListener('load', () => void registerServiceWorker('/verify-sw.js', '/verify'))

declare global {
  interface TranslationKeys extends KeysOf<{ verify: typeof zhVerify }> {}
}
