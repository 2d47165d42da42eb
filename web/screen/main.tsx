import '../shared/polyfills.ts'
import { startBranding } from '../shared/branding.tsx'
import zhShared from '../shared/i18n/zh/shared.json'
import zhScreen from '../shared/i18n/zh/screen.json'
import { startWebApp } from '../shared/start.tsx'
import { Screen } from './Screen.tsx'
import './screen.css'
import './decoration.css'

startBranding()
void startWebApp({
  name: 'screen',
  // Command centres use the dark theme by default.
  unchosen: 'dark',
  zh: { shared: zhShared, screen: zhScreen },
  async english() {
    const [shared, own] = await Promise.all([
      import('../shared/i18n/en/shared.json'),
      import('../shared/i18n/en/screen.json'),
      import('../shared/directory/areas/englishPlaceNames.ts'),
    ])
    return { shared: shared.default, screen: own.default }
  },
  page: <Screen />,
})

declare global {
  interface TranslationKeys extends KeysOf<{ shared: typeof zhShared; screen: typeof zhScreen }> {}
}
