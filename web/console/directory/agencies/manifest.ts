import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const agencies = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    agency: {
      title: { zh: '机构与部门', en: 'Agency and departments' },
      keywords: 'benjigouhebumen bjghbm',
      area: areas.settings,
      order: 70,
      path: '/agency',
      needs: ['change:agency'],
      load: async () => (await import('./AgencyPage.tsx')).AgencyPage,
    },
    directory: {
      title: { zh: '机构管理', en: 'Agencies' },
      keywords: 'jigouguanli jggl 办事机构',
      area: areas.settings,
      order: 40,
      path: '/directory',
      needs: ['manage:installation'],
      load: async () => (await import('./manage/DirectoryPage.tsx')).DirectoryPage,
    },
  },
})
