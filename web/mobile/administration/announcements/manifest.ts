import { type Feature, page, permitted } from '../../ui/feature.ts'

export const announcements: Feature = {
  pages: [page('/announcements/*?', async () => (await import('./Announcements.tsx')).Announcements)],
  menu: [
    {
      section: 'party',
      order: 35,
      href: '/announcements',
      title: { zh: '通知公告', en: 'Announcements' },
      icon: 'board',
      visible: permitted('read:gathering'),
    },
  ],
}
