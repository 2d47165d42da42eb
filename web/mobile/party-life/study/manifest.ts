import { type Feature, page } from '../../ui/feature.ts'

const chunk = () => import('../../pages/study.ts')

export const study: Feature = {
  translations: () => import('./translations.ts'),
  pages: [
    page('/study', async () => (await chunk()).Study),
    page('/study/ledger', async () => (await chunk()).Ledger),
    page('/study/questions', async () => (await chunk()).Questions),
    page('/study/mine', async () => (await chunk()).MyStudy),
    page('/study/practice', async () => (await chunk()).Practice),
    page('/study/mistakes', async () => (await chunk()).Mistakes),
    page('/study/how-to', async () => (await import('./HowTo.tsx')).HowTo),
    page('/study/:packId', async () => (await chunk()).PackPage),
    page('/study/:packId/:partId', async () => (await chunk()).ChapterPage),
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
    {
      section: 'life',
      order: 20,
      href: '/study',
      title: { zh: '学习', en: 'Study' },
      icon: 'study',
      keywords: '党课 课程 学时 学习台账 练习 错题本',
    },
    {
      section: 'life',
      order: 21,
      href: '/study/how-to',
      title: { zh: '党务知识库', en: 'How-to answers' },
      icon: 'guide',
      keywords: '问答 怎么办',
    },
  ],
}
