import { type Feature, page } from '../../ui/feature.ts'

export const papers: Feature = {
  translations: () => import('./translations.ts'),
  pages: [page('/me/calendar', async () => (await import('../../pages/me.ts')).Calendar)],
  menu: [{ section: 'looks', order: 30, href: '/me/calendar', title: { zh: '日历订阅', en: 'Calendar subscription' } }],
}
