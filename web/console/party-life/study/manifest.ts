import { holds } from '#contract/roles'
import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'
import { StudyPage } from './StudyPage.tsx'
import './translations.ts'

export const study = defineFeature({
  pages: {
    study: {
      title: { zh: '学习资源', en: 'Study materials' },
      keywords: 'xuexi xx',
      area: areas.training,
      order: 20,
      path: '/o/:scope/study',
      needs: ['publish:study', 'read:ledger'],
      // Ledgers are kept by the branches below a general branch.
      notInMenuIf: (post) => post.organisationKind === 'GENERAL_BRANCH' && !holds(post.role, 'publish:study'),
      component: StudyPage,
    },
  },
  casePanels: {
    'study-pack': {
      load: async () => (await import('../../../shared/party-life/study/PackReviewPanel.tsx')).PackReviewPanel,
      replaces: ['packId'],
    },
  },
})
