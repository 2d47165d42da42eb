import { areas } from '../../ui/areas.ts'
import { counters } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const stations = defineFeature({
  translations: () => import('../../../shared/public-services/stations/translations.ts'),
  pages: {
    queue: {
      title: { zh: '排队叫号', en: 'Queue' },
      keywords: 'paiduijiaohao pdjh 取号 quhao 预约 yuyue number ticket appointment',
      area: areas.services,
      order: 30,
      audiences: [...counters, 'dispatcher'],
      path: '/queue',
      needs: ['handle:case'],
      worksOffline: true,
      load: async () => (await import('./QueuePage.tsx')).QueuePage,
    },
  },
})
