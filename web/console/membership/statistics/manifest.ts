import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const statistics = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    national: {
      title: { zh: '全国系统核对', en: 'National roster' },
      keywords: 'quanguoxitonghedui qgxthd 导入 daoru 导出 daochu import export Excel',
      area: areas.party,
      order: 24,
      path: '/o/:scope/national',
      needs: ['read:member'],
      load: async () => (await import('./NationalPage.tsx')).NationalPage,
    },
    statistics: {
      title: { zh: '党内统计', en: 'Annual statistics' },
      keywords: 'dangneitongji dntj 年报 nianbao report',
      area: areas.party,
      order: 110,
      path: '/o/:scope/statistics',
      needs: ['read:overview'],
      load: async () => (await import('./StatisticsPage.tsx')).StatisticsPage,
    },
  },
})
