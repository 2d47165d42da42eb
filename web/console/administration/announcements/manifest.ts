import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const announcements = defineFeature({
  translations: () => import('../../../shared/administration/announcements/translations.ts'),
  pages: {
    announcements: {
      title: { zh: '通知公告', en: 'Announcements' },
      keywords: 'tongzhigonggao tzgg 签收 发文 转发',
      area: areas.party,
      order: 35,
      path: '/announcements',
      needs: ['send:announcement'],
      load: async () => (await import('./AnnouncementsPage.tsx')).AnnouncementsPage,
    },
  },
  links: [
    [/^\/announcements\/([\w-]+)\/([\w-]+)$/, (_own, id, organisationId) => `/announcements?box=received&open=${id}_${organisationId}`],
  ],
})
