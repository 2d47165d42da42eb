import { type Feature, page } from '../../ui/feature.ts'

export const members: Feature = {
  translations: () => import('./translations.ts'),
  pages: [page('/groups', async () => (await import('../../pages/me.ts')).GroupsPage)],
  menu: [
    {
      section: 'branch',
      order: 80,
      href: '/groups',
      title: { zh: '党小组', en: 'Groups' },
      icon: 'people',
      visible: ({ post }) => post?.role === 'BRANCH_SECRETARY',
    },
  ],
}
