import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const provisions = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    rules: {
      title: { zh: '制度规则配置', en: 'Rule settings' },
      keywords: 'guize gz',
      area: areas.settings,
      order: 35,
      path: '/o/:scope/rules',
      needs: ['set:rule'],
      load: async () => (await import('./RulesPage.tsx')).RulesPage,
    },
  },
})
