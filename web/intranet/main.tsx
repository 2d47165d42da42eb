/**
 * Entry point of the intranet console: the same console with different pages. It is built separately, so the extranet build contains no
 * intranet code.
 */
import '../shared/polyfills.ts'
import { Console } from '../console/Console.tsx'
import zhConsole from '../shared/i18n/zh/console.json'
import zhShared from '../shared/i18n/zh/shared.json'
import { startWebApp } from '../shared/start.tsx'
import './translations.ts'
import { features, isAvailable } from './features.ts'
import { registerFeatures } from '../console/ui/navigation.ts'
// Imported after the features, so that they override the pages' styles.
import '../console/narrow.css'
import '../shared/print.css'
import '../console/print.css'
import { WatermarkProvider } from './rights/Watermark.tsx'

registerFeatures(features, isAvailable)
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
  page: <Console around={WatermarkProvider} />,
})
