import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const admission = defineFeature({
  translations: () => import('../../../shared/membership/admission/translations.ts'),
  pages: {
    admissions: {
      title: { zh: '发展党员', en: 'Admissions' },
      keywords: 'fazhandangyuan fzdy rudang',
      area: areas.party,
      order: 50,
      path: '/o/:scope/admissions',
      notInMenuIf: (post) => post.hostsFloatingOnly === true,
      needs: ['read:member'],
      load: async () => (await import('./AdmissionsPage.tsx')).AdmissionsPage,
    },
  },
  links: [[/^\/admissions(?:\/([\w-]+))?/, (own, id) => `/o/${own}/admissions${id === undefined ? '' : `?admission=${id}`}`]],
})
