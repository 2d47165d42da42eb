import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const dues = defineFeature({
  translations: () => import('../../../shared/membership/dues/translations.ts'),
  pages: {
    dues: {
      title: { zh: '党费', en: 'Dues' },
      keywords: 'dangfei df',
      area: areas.party,
      order: 80,
      path: '/o/:scope/dues',
      // A general branch keeps no ledger.
      notInMenuIf: (post) => post.organisationKind === 'GENERAL_BRANCH',
      needs: ['read:member'],
      load: async () => (await import('./DuesPage.tsx')).DuesPage,
    },
  },
  links: [[/^\/dues\/book(.*)$/, (own, search) => `/o/${own}/dues${search}`]],
})
