import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const maps = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    map: {
      title: { zh: '地图', en: 'Map' },
      keywords: 'ditu dt wangge wg',
      area: areas.governance,
      order: 50,
      path: '/map',
      needs: ['handle:case'],
      load: async () => (await import('./MapPage.tsx')).MapPage,
    },
  },
})
