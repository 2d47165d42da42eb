import { areas } from '../../console/ui/areas.ts'
import { defineFeature } from '../../console/ui/feature.ts'

export const judging = defineFeature({
  pages: {
    judging: {
      title: { zh: '人才评审', en: 'Talent review' },
      keywords: 'judging',
      area: areas.talent,
      order: 20,
      path: '/judging',
      needs: ['keep:personnel'],
      load: async () => (await import('./JudgingPage.tsx')).JudgingPage,
    },
    reviewing: {
      title: { zh: '我的评审', en: 'My reviews' },
      keywords: 'reviewing',
      area: areas.talent,
      order: 30,
      path: '/reviewing',
      needs: ['score:assessment'],
      load: async () => (await import('./ReviewingPage.tsx')).ReviewingPage,
    },
  },
})
