import { type Feature, page, permittedInOwnOrganisation } from '../../ui/feature.ts'

export const exhibition: Feature = {
  translations: () => import('../../../shared/education/exhibition/translations.ts'),
  pages: [page('/guided-tour', async () => (await import('./GuidedTour.tsx')).GuidedTour)],
  casePanels: {
    'exhibition-hall': {
      load: async () => (await import('../../../shared/education/exhibition/HallReviewPanel.tsx')).HallReviewPanel,
      replaces: ['hallId'],
    },
    'branch-visit': { load: async () => (await import('../../../shared/education/exhibition/ThemeDayPanel.tsx')).ThemeDayPanel },
  },
  menu: [
    {
      section: 'life',
      order: 23,
      href: '/guided-tour',
      title: { zh: '展厅导览', en: 'Guide a tour' },
      icon: 'hall',
      keywords: '讲解员 触摸屏',
      visible: (viewer) => viewer.post?.agency === undefined && permittedInOwnOrganisation('take:case')(viewer),
    },
  ],
}
