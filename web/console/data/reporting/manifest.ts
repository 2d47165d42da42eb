import { areas } from '../../ui/areas.ts'
import { committees } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const reporting = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    workSummary: {
      title: { zh: '工作总结', en: 'Work summary' },
      keywords: 'gongzuozongjie gzzj 年度总结 年终总结 党建总结 述职材料',
      area: areas.data,
      order: 12,
      path: '/work-summary',
      needs: ['read:review'],
      load: async () => (await import('./WorkSummaryPage.tsx')).WorkSummaryPage,
    },
    reportForms: {
      title: { zh: '智能报表', en: 'Self-filling reports' },
      keywords: 'zhinengbaobiao znbb 月度简报 模板 填报 汇总',
      area: areas.data,
      order: 10,
      audiences: [...committees, 'government', 'bureau'],
      path: '/report-forms',
      needs: ['read:governance'],
      load: async () => (await import('./ReportFormsPage.tsx')).ReportFormsPage,
    },
  },
})
