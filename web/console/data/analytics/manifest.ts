import { areas } from '../../ui/areas.ts'
import { committees, partyOffices } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

const analysts = [...committees, 'government', 'bureau'] as const
const analysis = { zh: '自助分析', en: 'Analysis' }

export const analytics = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    dataOverview: {
      title: { zh: '数据总览', en: 'Data overview' },
      keywords: 'shujuzonglan sjzl 大数据 我的看板',
      area: areas.data,
      order: 1,
      audiences: analysts,
      path: '/data',
      needs: ['read:governance'],
      load: async () => (await import('./DataOverviewPage.tsx')).DataOverviewPage,
    },
    subjects: {
      title: { zh: '主题看板', en: 'Subject dashboards' },
      keywords: 'zhutikanban ztkb 同比 环比 党员结构',
      area: areas.data,
      order: 2,
      audiences: [...partyOffices, 'government', 'bureau'],
      path: '/subjects',
      needs: ['read:governance'],
      load: async () => (await import('./SubjectsPage.tsx')).SubjectsPage,
    },
    analysis: {
      title: analysis,
      keywords: 'zizhufenxi zzfx 查询 透视表',
      area: areas.data,
      order: 3,
      audiences: analysts,
      path: '/analysis',
      needs: ['read:governance'],
      load: async () => (await import('./AnalysisPage.tsx')).AnalysisPage,
    },
    savedAnalyses: {
      title: { zh: '已保存的分析', en: 'Saved analyses' },
      keywords: 'yibaocundefenxi ybcdfx',
      area: areas.data,
      order: 4,
      audiences: analysts,
      path: '/analyses',
      needs: ['read:governance'],
      load: async () => (await import('./SavedAnalysesPage.tsx')).SavedAnalysesPage,
    },
    metricLibrary: {
      title: { zh: '指标库', en: 'Metric library' },
      keywords: 'zhibiaoku zbk 口径 指标与目录',
      area: areas.data,
      order: 40,
      audiences: ['region', 'government', 'bureau'],
      path: '/metrics',
      needs: ['read:governance'],
      load: async () => (await import('./MetricLibraryPage.tsx')).MetricLibraryPage,
    },
    dataCatalogue: {
      title: { zh: '数据目录', en: 'Data catalogue' },
      keywords: 'shujumulu sjml',
      area: areas.data,
      order: 41,
      audiences: ['region', 'government', 'bureau'],
      path: '/data-catalogue',
      needs: ['read:governance'],
      load: async () => (await import('./CataloguePage.tsx')).CataloguePage,
    },
    dataSharing: {
      title: { zh: '数据共享', en: 'Data sharing' },
      keywords: 'shujugongxiang sjgx 开放数据 密钥 API',
      area: areas.data,
      order: 50,
      audiences: ['region', 'government', 'bureau'],
      path: '/data-sharing',
      needs: ['share:data'],
      load: async () => (await import('./SharingPage.tsx')).SharingPage,
    },
  },
})
