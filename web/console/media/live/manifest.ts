import { areas } from '../../ui/areas.ts'
import { partyOffices } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const live = defineFeature({
  translations: () => import('../../../shared/media/live/translations.ts'),
  pages: {
    live: {
      title: { zh: '直播', en: 'Live broadcasts' },
      keywords: 'zhibo zb 党课 回放 推流',
      area: areas.media,
      order: 45,
      audiences: partyOffices,
      path: '/live',
      needs: ['read:gathering'],
      load: async () => (await import('./LivePage.tsx')).LivePage,
    },
  },
  links: [[/^\/live\/([\w-]+)$/, (_own, id = '') => `/live?broadcast=${id}`]],
})
