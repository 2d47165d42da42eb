import { areas } from '../../console/ui/areas.ts'
import { defineFeature } from '../../console/ui/feature.ts'

export const rights = defineFeature({
  pages: {
    looks: {
      title: { zh: '查阅记录', en: 'Access log' },
      keywords: 'looks',
      area: areas.cadres,
      order: 200,
      path: '/looks',
      needs: ['decide:personnel'],
      load: async () => (await import('./FileAccessLogPage.tsx')).FileAccessLogPage,
    },
  },
})
