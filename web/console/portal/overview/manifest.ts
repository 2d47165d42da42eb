import { areas } from '../../ui/areas.ts'
import { committees } from '../../ui/audience.ts'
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
    organisationList: {
      title: { zh: '党组织名录', en: 'Organisation list' },
      keywords: 'dangzuzhiminglu dzzml',
      area: areas.party,
      order: 9,
      audiences: committees,
      path: '/o/:scope/organisations',
      needs: ['read:organisation'],
      load: async () => (await import('./OrganisationListPage.tsx')).OrganisationListPage,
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
