import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const imports = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    imports: {
      title: { zh: '数据导入', en: 'Data import' },
      keywords: 'shujudaoru sjdr excel 导入',
      area: areas.settings,
      order: 20,
      path: '/imports',
      needs: ['import:records'],
      load: async () => (await import('./ImportsPage.tsx')).ImportsPage,
    },
  },
})
