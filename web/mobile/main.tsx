import { lazy } from 'react'
import { registerCasePanels } from '../shared/core/cases/casePanels.ts'
import { isKiosk } from '../shared/device.ts'
import zhMobile from '../shared/i18n/zh/mobile.json'
import { startBranding } from '../shared/branding.tsx'
import zhShared from '../shared/i18n/zh/shared.json'
import { startOffline } from '../shared/offline/offline.ts'
import { startWebApp } from '../shared/start.tsx'
import { registerServiceWorker } from '../shared/worker/register.ts'
import { Mobile } from './Mobile.tsx'
import { canQueueOnMobile, hasUserInput } from './portal/sync/kinds.ts'
import { watchInstallPrompt } from './portal/install/installPrompt.ts'
import { features } from './features.ts'
import { registerMenus } from './ui/menu.ts'

const Kiosk = lazy(async () => ({ default: (await import('./public-services/services/kiosk/Kiosk.tsx')).Kiosk }))

function start(): void {
  if (!isKiosk) startOffline(hasUserInput, canQueueOnMobile)
  registerMenus(features)
  registerCasePanels(features)
  startBranding()
  watchInstallPrompt()
  void startWebApp({
    name: 'mobile',
    zh: { shared: zhShared, mobile: zhMobile },
    english: async () => ({
      shared: (await import('../shared/i18n/en/shared.json')).default,
      mobile: (await import('../shared/i18n/en/mobile.json')).default,
    }),
    page: isKiosk ? (
      <Kiosk>
        <Mobile />
      </Kiosk>
    ) : (
      <Mobile />
    ),
  })
}

// `Map.groupBy` is the newest of the polyfills. Current phones save their 9 KB, so no module above may use one while it loads.
if ('groupBy' in Map) start()
else void import('../shared/polyfills.ts').then(start)

// Register after the first page has loaded, so that precaching for offline use does not delay it.
window.addEventListener('load', () => void registerServiceWorker('/sw.js', '/'))

declare global {
  interface TranslationKeys extends KeysOf<{ shared: typeof zhShared; mobile: typeof zhMobile }> {}
}
