import { type Feature, page } from '../../ui/feature.ts'

export const library: Feature = {
  translations: () => import('../../../shared/media/library/translations.ts'),
  pages: [
    page('/films', async () => (await import('./FilmsPage.tsx')).FilmsPage, { visitors: true }),
    page('/films/:caseId', async () => (await import('./FilmPage.tsx')).FilmPage, { visitors: true }),
  ],
  menu: [
    {
      section: 'services',
      order: 35,
      href: '/films',
      title: { zh: '教育片', en: 'Films' },
      icon: 'computer',
      keywords: '视频 点播 远程教育',
    },
  ],
  casePanels: { film: { load: async () => (await import('../../../shared/media/library/FilmPanel.tsx')).FilmPanel, replaces: ['asset'] } },
}
