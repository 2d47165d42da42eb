import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'
import { OrganisationPage } from './organisation/OrganisationPage.tsx'
import { ChangesPage } from './changes/ChangesPage.tsx'
import './translations.ts'

export const organisations = defineFeature({
  pages: {
    organisation: {
      title: { zh: '概况', en: 'Overview' },
      keywords: 'gaikuang gk',
      area: areas.organisation,
      order: 10,
      path: '/o/:scope',
      needs: ['read:organisation'],
      component: OrganisationPage,
    },
    changes: {
      title: { zh: '调整文件', en: 'Documents of change' },
      keywords: 'tiaozhengwenjian tzwj',
      area: areas.organisation,
      order: 60,
      path: '/o/:scope/changes',
      needs: ['read:organisation'],
      component: ChangesPage,
    },
  },
})
