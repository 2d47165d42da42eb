import { areas } from '../../ui/areas.ts'
import { committees } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const questionbank = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    questionBank: {
      title: { zh: '题库', en: 'Question bank' },
      keywords: 'tiku tk 试题 练习',
      area: areas.training,
      order: 24,
      audiences: committees,
      path: '/o/:scope/questions',
      needs: ['publish:study'],
      load: async () => (await import('./QuestionBank.tsx')).QuestionBank,
    },
  },
})
