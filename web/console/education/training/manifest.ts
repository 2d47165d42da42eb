import { areas } from '../../ui/areas.ts'
import { committees, partyOffices } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const training = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    training: {
      title: { zh: '培训班', en: 'Classes' },
      keywords: 'peixunban pxb 学员 课表 签到 考试 证书',
      area: areas.training,
      order: 5,
      audiences: partyOffices,
      path: '/training',
      needs: ['follow:study'],
      load: async () => (await import('./Classes.tsx')).Classes,
    },
    trainingPlan: {
      title: { zh: '培训计划', en: 'Training plan' },
      keywords: 'peixunjihua pxjh 培训需求',
      area: areas.training,
      order: 7,
      audiences: committees,
      path: '/training-plan',
      needs: ['publish:study'],
      load: async () => (await import('./plan/TrainingPlan.tsx')).TrainingPlan,
    },
  },
})
