import { type Feature, isMember, page, permitted } from '../../ui/feature.ts'

export const reviews: Feature = {
  translations: () => import('./translations.ts'),
  pages: [page('/reviews/*?', async () => (await import('./Reviews.tsx')).Reviews)],
  menu: [
    {
      section: 'branch',
      order: 100,
      href: '/reviews/branch',
      title: { zh: '评议与承诺', en: 'Review and promises' },
      visible: permitted('write:review'),
    },
    { section: 'life', order: 30, href: '/reviews', title: { zh: '评议与承诺', en: 'Reviews and promises' }, visible: isMember },
  ],
}
