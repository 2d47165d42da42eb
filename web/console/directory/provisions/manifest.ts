import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const provisions = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    rules: {
      title: { zh: '规则', en: 'Rules' },
      keywords: 'guize gz',
      area: areas.organisation,
      order: 70,
      path: '/o/:scope/rules',
      needs: ['set:rule'],
      load: async () => (await import('./RulesPage.tsx')).RulesPage,
    },
  },
})
