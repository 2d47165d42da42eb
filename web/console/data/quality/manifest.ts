import { areas } from '../../ui/areas.ts'
import { partyOffices } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const quality = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    quality: {
      title: { zh: '数据质量', en: 'Data quality' },
      keywords: 'shujuzhiliang sjzl 校核 整改',
      area: areas.data,
      order: 15,
      audiences: partyOffices,
      path: '/o/:scope/quality',
      needs: ['read:overview'],
      load: async () => (await import('./QualityPage.tsx')).QualityPage,
    },
  },
  links: [[/^\/console(\/o\/[^/]+\/quality)$/, (_own, path = '') => path]],
})
