import { type Feature, page } from '../../ui/feature.ts'

const chunk = () => import('../../pages/study.ts')

export const study: Feature = {
  translations: () => import('./translations.ts'),
  pages: [
    page('/study', async () => (await chunk()).Study),
    page('/study/ledger', async () => (await chunk()).Ledger),
    page('/study/questions', async () => (await chunk()).Questions),
    page('/study/:packId', async () => (await chunk()).PackPage),
  ],
  casePanels: {
    'study-pack': {
      load: async () => (await import('../../../shared/party-life/study/PackReviewPanel.tsx')).PackReviewPanel,
      replaces: ['packId'],
    },
  },
  menu: [
    {
      section: 'branch',
      order: 130,
      href: '/study/questions',
      title: { zh: '我的提问', en: 'My questions' },
      icon: 'talk',
      visible: ({ me, post }) => post !== null && me.member !== null,
    },
    { section: 'life', order: 20, href: '/study', title: { zh: '学习', en: 'Study' }, icon: 'study', keywords: '党课 课程 学时 学习台账' },
  ],
}
