import { type Feature, page } from '../../ui/feature.ts'

export const agencies: Feature = {
  translations: () => import('./translations.ts'),
  pages: [page('/agencies', async () => (await import('../../pages/services.ts')).Agencies, { public: true })],
  menu: [
    {
      section: 'services',
      order: 10,
      href: (viewer) => `/agencies?in=${viewer?.post?.county ?? viewer?.me.member?.county ?? ''}`,
      title: { zh: '办事网点', en: 'Service locations' },
      icon: 'place',
      keywords: '服务站 便民服务中心 电话 地址',
    },
  ],
}
