import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'
import { DutiesPage } from './DutiesPage.tsx'
import './translations.ts'

export const duties = defineFeature({
  pages: {
    duties: {
      title: { zh: '组织生活督办', en: 'Meeting compliance' },
      keywords: 'duban db yingbanshixiang ybsx',
      area: areas.party,
      order: 34,
      path: '/o/:scope/duties',
      notInMenuIf: (post) => post.hostsFloatingOnly === true,
      needs: ['read:duty'],
      component: DutiesPage,
    },
  },
})
