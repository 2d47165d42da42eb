import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const transfers = defineFeature({
  translations: () => import('../../../shared/membership/transfers/translations.ts'),
  pages: {
    transfers: {
      title: { zh: '组织关系转接', en: 'Membership transfer' },
      keywords: 'zhuanjie zj 组织关系转接 转出 转入 介绍信 jieshaoxin jsx',
      area: areas.party,
      order: 60,
      path: '/o/:scope/transfers',
      needs: ['change:organisation'],
      load: async () => (await import('./TransfersPage.tsx')).TransfersPage,
    },
  },
})
