import { type Feature, page } from '../../ui/feature.ts'

export const agencies: Feature = {
  translations: () => import('./translations.ts'),
  pages: [page('/agencies', async () => (await import('../../pages/services.ts')).Agencies, { public: true })],
  menu: [
    {
      section: 'services',
      order: 10,
      href: ({ me, post }) => `/agencies?in=${post?.county ?? me.member?.county ?? ''}`,
      title: { zh: '办事找谁', en: 'Who to ask' },
    },
  ],
}
