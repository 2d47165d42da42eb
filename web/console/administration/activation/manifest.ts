import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const activation = defineFeature({
  translations: () => import('../../../shared/administration/activation/slipTranslations.ts'),
  pages: {
    activation: {
      title: { zh: '激活码', en: 'Activation codes' },
      keywords: 'jihuoma jhm',
      area: areas.settings,
      order: 70,
      path: '/activation',
      needs: ['propose:post'],
      load: async () => (await import('./ActivationPage.tsx')).ActivationPage,
    },
  },
})
