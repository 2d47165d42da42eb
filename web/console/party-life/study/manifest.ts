import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'
import { StudyPage } from './StudyPage.tsx'
import './translations.ts'

export const study = defineFeature({
  pages: {
    study: {
      title: { zh: '学习资源', en: 'Study materials' },
      keywords: 'xuexi xx',
      area: areas.training,
      order: 20,
      path: '/o/:scope/study',
      needs: ['publish:study', 'read:ledger'],
      component: StudyPage,
    },
  },
})
