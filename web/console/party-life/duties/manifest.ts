import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'
import { DutiesPage } from './DutiesPage.tsx'
import './translations.ts'

export const duties = defineFeature({
  pages: {
    duties: {
      title: { zh: '应办事项', en: 'Duties' },
      keywords: 'yingbanshixiang ybsx',
      area: areas.activities,
      order: 30,
      path: '/o/:scope/duties',
      needs: ['read:duty'],
      component: DutiesPage,
    },
  },
})
