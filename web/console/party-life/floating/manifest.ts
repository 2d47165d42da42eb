import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const floating = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    floating: {
      title: { zh: '流动党员', en: 'Floating members' },
      keywords: 'liudongdangyuan lddy',
      area: areas.party,
      order: 70,
      path: '/o/:scope/floating',
      needs: ['read:floating'],
      hasSubpages: true,
      load: async () => (await import('./FloatingPage.tsx')).FloatingPage,
    },
  },
  links: [
    [/^\/floating\/turns$/, () => '/floating/participations?disputed=true'],
    [/^\/floating\/turns\?(.*)$/, (_own, search) => `/floating?${search}`],
  ],
})
