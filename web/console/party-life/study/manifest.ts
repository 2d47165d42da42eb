import { holds } from '#contract/roles'
import { areas } from '../../ui/areas.ts'
import { partyOffices } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const study = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    study: {
      title: { zh: '学习资源', en: 'Study materials' },
      keywords: 'xuexi xx',
      area: areas.training,
      order: 20,
      path: '/o/:scope/study',
      needs: ['write:study', 'read:ledger'],
      // Ledgers are kept by the branches below a general branch.
      notInMenuIf: (post) => post.organisationKind === 'GENERAL_BRANCH' && !holds(post.role, 'write:study'),
      load: async () => (await import('./StudyPage.tsx')).StudyPage,
    },
    assignments: {
      title: { zh: '学习任务', en: 'Required courses' },
      keywords: 'xuexirenwu xxrw 必修 学习路径',
      area: areas.training,
      order: 22,
      audiences: partyOffices,
      path: '/o/:scope/study-assignments',
      needs: ['follow:study'],
      load: async () => (await import('./Assignments.tsx')).Assignments,
    },
  },
  casePanels: {
    'study-pack': {
      load: async () => (await import('../../../shared/party-life/study/PackReviewPanel.tsx')).PackReviewPanel,
      replaces: ['packId'],
    },
  },
})
