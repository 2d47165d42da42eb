import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const exchange = defineFeature({
  pages: {
    exchange: {
      title: { zh: '内外网交换', en: 'Data exchange' },
      keywords: 'neiwaiwangjiaohuan nwwjh',
      area: areas.safety,
      order: 30,
      path: '/exchange',
      needs: ['carry:package'],
      load: async () => (await import('./ExchangePage.tsx')).ExchangePage,
    },
    cadresNotice: {
      title: { zh: '干部管理', en: 'Cadres' },
      keywords: 'ganbuguanli gbgl',
      area: areas.cadres,
      order: 10,
      audiences: ['region'],
      path: '/cadres',
      needs: ['approve:organisation'],
      load: async () => (await import('./IntranetNoticePage.tsx')).CadresNoticePage,
    },
    servantsNotice: {
      title: { zh: '公务员管理', en: 'Civil service' },
      keywords: 'gongwuyuanguanli gwygl',
      area: areas.servants,
      order: 10,
      audiences: ['region'],
      path: '/civil-service',
      needs: ['approve:organisation'],
      load: async () => (await import('./IntranetNoticePage.tsx')).ServantsNoticePage,
    },
  },
})
