import { areas } from '../../ui/areas.ts'
import { committees } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const reporting = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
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
