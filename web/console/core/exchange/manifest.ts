import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const exchange = defineFeature({
  pages: {
    exchange: {
      title: { zh: '内外网交换', en: 'Exchange' },
      keywords: 'neiwaiwangjiaohuan nwwjh',
      area: areas.safety,
      order: 30,
      path: '/exchange',
      needs: ['carry:package'],
      load: async () => (await import('./ExchangePage.tsx')).ExchangePage,
    },
  },
})
