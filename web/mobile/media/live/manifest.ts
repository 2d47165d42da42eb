import { type Feature, page } from '../../ui/feature.ts'

export const live: Feature = {
  translations: () => import('../../../shared/media/live/translations.ts'),
  pages: [
    page('/live', async () => (await import('./LiveList.tsx')).LiveList, { visitors: true }),
    page('/live/:broadcastId', async () => (await import('./LivePage.tsx')).LivePage, { visitors: true }),
  ],
  menu: [{ section: 'government', order: 95, href: '/live', title: { zh: '直播', en: 'Live' }, icon: 'computer', keywords: '党课 回放' }],
}
