import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const ratings = defineFeature({
  translations: () => import('../../../shared/public-services/ratings/translations.ts'),
  pages: {
    ratings: {
      title: { zh: '评价和节省', en: 'Ratings and savings' },
      keywords: 'pingjiahejiesheng pjhjs haochaping hcp',
      area: areas.services,
      order: 90,
      path: '/ratings',
      needs: ['handle:case'],
      load: async () => (await import('./RatingsPage.tsx')).RatingsPage,
    },
  },
})
