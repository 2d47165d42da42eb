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
  english: async () => ({
    shared: (await import('../shared/i18n/en/shared.json')).default,
    screen: (await import('../shared/i18n/en/screen.json')).default,
  }),
  page: <Screen />,
})

declare global {
  interface TranslationKeys extends KeysOf<{ shared: typeof zhShared; screen: typeof zhScreen }> {}
}
