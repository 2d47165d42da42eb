import '../shared/polyfills.ts'
import { startBranding } from '../shared/branding.tsx'
import zhShared from '../shared/i18n/zh/shared.json'
import zhConsole from '../shared/i18n/zh/console.json'
import { startWebApp } from '../shared/start.tsx'
import { Console } from './Console.tsx'
import { enableOfflineMode, isOfflineEnabled } from './core/cases/counter/offlineMode.ts'
import { features } from './features.ts'
import { registerFeatures } from './ui/navigation.ts'
// Imported last, so that they override the pages' styles.
import './narrow.css'
import '../shared/print.css'
import './print.css'

registerFeatures(features)
if (isOfflineEnabled()) enableOfflineMode()
startBranding()
void startWebApp({
  name: 'console',
  zh: { shared: zhShared, console: zhConsole },
  async english() {
    const [shared, own] = await Promise.all([
      import('../shared/i18n/en/shared.json'),
      import('../shared/i18n/en/console.json'),
      import('../shared/directory/areas/englishPlaceNames.ts'),
    ])
    return { shared: shared.default, console: own.default }
  },
  page: <Console />,
})

declare global {
  interface TranslationKeys extends KeysOf<{ shared: typeof zhShared; console: typeof zhConsole }> {}
}
