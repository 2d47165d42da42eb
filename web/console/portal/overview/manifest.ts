import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const overview = defineFeature({
  pages: {
    partyOverview: {
      title: { zh: '党建概览', en: 'Party overview' },
      keywords: 'dangjiangailan djgl',
      area: areas.party,
      order: 1,
      path: '/o/:scope/overview',
      needs: ['read:overview'],
      load: async () => (await import('./PartyOverviewPage.tsx')).PartyOverviewPage,
    },
    governanceOverview: {
      title: { zh: '治理概览', en: 'Governance overview' },
      keywords: 'zhiligailan zlgl',
      area: areas.governance,
      order: 1,
      path: '/governance-overview',
      needs: ['read:governance'],
      load: async () => (await import('./CaseOverviewPage.tsx')).GovernanceOverviewPage,
    },
    servicesOverview: {
      title: { zh: '服务概览', en: 'Services overview' },
      keywords: 'fuwugailan fwgl',
      area: areas.services,
      order: 1,
      path: '/services-overview',
      needs: ['read:governance'],
      load: async () => (await import('./CaseOverviewPage.tsx')).ServicesOverviewPage,
    },
  },
})
