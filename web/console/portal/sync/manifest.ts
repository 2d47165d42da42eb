import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const sync = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    carry: {
      title: { zh: '离线数据上传', en: 'Upload offline data' },
      keywords: 'songjiaojiebao sjjb',
      area: areas.me,
      order: 60,
      path: '/me/carry',
      load: async () => (await import('./OfflinePackagesPage.tsx')).OfflinePackagesPage,
    },
  },
})
