import { areas } from '../../ui/areas.ts'
import { committees } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const exhibition = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    onlineHalls: {
      title: { zh: '网上展厅', en: 'Online halls' },
      keywords: 'wangshangzhanting wszt 布展 触摸屏',
      area: areas.exhibition,
      order: 5,
      audiences: [...committees, 'editorial'],
      path: '/o/:scope/online-halls',
      needs: ['write:study'],
      load: async () => (await import('./OnlineHalls.tsx')).OnlineHalls,
    },
    visitCalendar: {
      title: { zh: '预约日历', en: 'Booking calendar' },
      keywords: 'yuyuerili yyrl 讲解员',
      area: areas.exhibition,
      order: 15,
      audiences: committees,
      path: '/o/:scope/visit-calendar',
      needs: ['take:case'],
      load: async () => (await import('./VisitCalendar.tsx')).VisitCalendar,
    },
  },
  casePanels: {
    'exhibition-hall': {
      load: async () => (await import('../../../shared/education/exhibition/HallReviewPanel.tsx')).HallReviewPanel,
      replaces: ['hallId'],
    },
    'branch-visit': { load: async () => (await import('../../../shared/education/exhibition/ThemeDayPanel.tsx')).ThemeDayPanel },
  },
})
