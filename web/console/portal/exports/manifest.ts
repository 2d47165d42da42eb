import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const exportJobs = defineFeature({
  pages: {
    myExports: {
      title: { zh: '我的导出', en: 'My exports' },
      keywords: 'wodedaochu wddc 下载 xiazai download Excel',
      area: areas.me,
      order: 35,
      path: '/me/exports',
      load: async () => (await import('./MyExportsPage.tsx')).MyExportsPage,
    },
  },
})
