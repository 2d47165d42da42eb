import { areas } from '../areas.ts'
import { defineFeature } from '../../console/ui/feature.ts'

export const rights = defineFeature({
  pages: {
    looks: {
      title: { zh: '查阅记录', en: 'Who looked' },
      keywords: 'looks',
      area: areas.cadres,
      order: 20,
      path: '/looks',
      needs: ['decide:personnel'],
      load: async () => (await import('./FileAccessLogPage.tsx')).FileAccessLogPage,
    },
  },
})
