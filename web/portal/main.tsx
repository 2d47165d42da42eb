/** Entry point of the front page for wide screens (平台首页), which leads to every system. It needs no sign-in. */
import '../shared/polyfills.ts'
import { lazy, Suspense } from 'react'
import { refreshBranding, startBranding } from '../shared/branding.tsx'
import zhShared from '../shared/i18n/zh/shared.json'
import { startWebApp } from '../shared/start.tsx'
import zhPortal from './i18n/portal.zh.json'
import { Portal } from './Portal.tsx'

// The cards lead elsewhere in the demo, so they must not appear before that is known.
const Page = lazy(() => refreshBranding().then(() => ({ default: Portal })))

startBranding()
void startWebApp({
  name: 'portal',
  zh: { shared: zhShared, portal: zhPortal },
  english: async () => ({
    shared: (await import('../shared/i18n/en/shared.json')).default,
    portal: (await import('./i18n/portal.en.json')).default,
  }),
  page: (
    <Suspense>
      <Page />
    </Suspense>
  ),
})

declare global {
  interface TranslationKeys extends KeysOf<{ portal: typeof zhPortal }> {}
}
