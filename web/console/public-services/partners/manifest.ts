import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const partners = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    partners: {
      title: { zh: '系统对接', en: 'Connected systems' },
      keywords: 'xitongduijie xtdj 12345',
      area: areas.settings,
      order: 60,
      path: '/partners',
      needs: ['change:agency'],
      load: async () => (await import('./PartnersPage.tsx')).PartnersPage,
    },
  },
})
