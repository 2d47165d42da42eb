import { areas } from '../../ui/areas.ts'
import { counters, departments, serviceManagers } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const ratings = defineFeature({
  translations: () => import('../../../shared/public-services/ratings/translations.ts'),
  pages: {
    ratings: {
      title: { zh: '好差评与便民成效', en: 'Ratings and savings' },
      keywords: 'pingjiahejiesheng pjhjs haochaping hcp',
      area: areas.services,
      order: 90,
      audiences: [...counters, ...departments, ...serviceManagers],
      path: '/ratings',
      needs: ['handle:case'],
      load: async () => (await import('./RatingsPage.tsx')).RatingsPage,
    },
  },
})
