import { areas } from '../../ui/areas.ts'
import { counters } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const maps = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    map: {
      title: { zh: '网格地图', en: 'Grid map' },
      keywords: 'ditu dt wangge wg',
      area: areas.governance,
      order: 20,
      audiences: ['government', 'dispatcher', ...counters, 'duty'],
      path: '/map',
      needs: ['handle:case'],
      load: async () => (await import('./MapPage.tsx')).MapPage,
    },
  },
})
