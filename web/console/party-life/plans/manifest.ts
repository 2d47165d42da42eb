import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'
import { YearPage } from './YearPage.tsx'
import './translations.ts'

export const plans = defineFeature({
  pages: {
    year: {
      title: { zh: '年度计划', en: 'Annual plan' },
      keywords: 'niandujihua ndjh nianduanpai ndap',
      area: areas.party,
      order: 32,
      path: '/o/:scope/year',
      needs: ['read:plan'],
      component: YearPage,
    },
  },
})
