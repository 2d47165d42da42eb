import { type Feature, isMember, page, permitted } from '../../ui/feature.ts'

export const reviews: Feature = {
  translations: () => import('./translations.ts'),
  pages: [page('/reviews/*?', async () => (await import('./Reviews.tsx')).Reviews)],
  menu: [
    {
      section: 'branch',
      order: 100,
      href: '/reviews/branch',
      title: { zh: '支部民主评议', en: 'Branch review' },
      icon: 'vote',
      keywords: '民主评议党员 谈心谈话',
      visible: permitted('write:review'),
    },
    {
      section: 'life',
      order: 30,
      href: '/reviews',
      title: { zh: '评议与承诺', en: 'Reviews and pledges' },
      icon: 'vote',
      keywords: '民主评议党员 谈心谈话',
      visible: isMember,
    },
  ],
}
