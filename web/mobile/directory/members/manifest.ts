import { type Feature, page } from '../../ui/feature.ts'

export const members: Feature = {
  translations: () => import('./translations.ts'),
  pages: [
    page('/groups', async () => (await import('../../pages/me.ts')).GroupsPage),
    page('/member-changes', async () => (await import('./ChangesPage.tsx')).ChangesPage),
  ],
  menu: [
    {
      section: 'branch',
      order: 80,
      href: '/groups',
      title: { zh: '党小组', en: 'Groups' },
      icon: 'people',
      visible: ({ post }) => post?.role === 'BRANCH_SECRETARY',
    },
    {
      section: 'branch',
      order: 25,
      href: '/member-changes',
      title: { zh: '变动记录', en: 'Member changes' },
      icon: 'review',
      keywords: '录错 撤销去世 日期填错 转错了 更正 undo wrong date',
      visible: ({ post }) => post?.role === 'BRANCH_SECRETARY' || post?.role === 'RECORDER',
    },
  ],
}
