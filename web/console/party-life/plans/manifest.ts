import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'
import { YearPage } from './YearPage.tsx'
import './translations.ts'

export const plans = defineFeature({
  pages: {
    year: {
      title: { zh: '年度安排', en: 'The year' },
      keywords: 'nianduanpai ndap',
      area: areas.activities,
      order: 20,
      path: '/o/:scope/year',
      needs: ['read:plan'],
      component: YearPage,
    },
  },
})
