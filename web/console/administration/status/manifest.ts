import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const status = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    status: {
      title: { zh: '系统状态', en: 'System status' },
      keywords: 'xitongzhuangtai xtzt 备份 磁盘',
      area: areas.settings,
      order: 95,
      path: '/status',
      needs: ['manage:installation'],
      load: async () => (await import('./StatusPage.tsx')).StatusPage,
    },
  },
})
