import { areas } from '../../ui/areas.ts'
import { counters, departments, localLeaders, serviceManagers } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const reports = defineFeature({
  translations: () => import('../../../shared/public-services/reports/translations.ts'),
  pages: {
    reports: {
      title: { zh: '随手拍', en: 'Reports' },
      keywords: 'suishoupai ssp',
      area: areas.governance,
      order: 10,
      audiences: [...localLeaders, ...serviceManagers, ...departments, ...counters],
      path: '/reports',
      needs: ['handle:case', 'take:case'],
      load: async () => (await import('./ReportsPage.tsx')).ReportsPage,
    },
  },
  links: [[/^\/reports(?:\/([\w-]+))?/, (_own, id) => (id === undefined ? '/reports' : `/reports?report=${id}`)]],
})
