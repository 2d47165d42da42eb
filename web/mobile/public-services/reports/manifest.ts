import { type Feature, page } from '../../ui/feature.ts'

const chunk = () => import('../../pages/reports.ts')

export const reports: Feature = {
  translations: () => import('../../../shared/public-services/reports/translations.ts'),
  pages: [
    page('/snap/:id?', async () => (await chunk()).ReportPage, { public: true }),
    page('/nearby', async () => (await chunk()).NearbyPage, { public: true, back: '/' }),
    page('/near', async () => (await chunk()).NearbyPage),
    page('/reports/:caseId?', async () => (await chunk()).AssignedReportsPage),
  ],
  menu: [
    { section: 'services', order: 25, href: '/nearby', title: { zh: '身边', en: 'Nearby' }, icon: 'house', keywords: '社区 议事' },
    {
      section: 'services',
      order: 20,
      href: '/snap',
      title: { zh: '随手拍', en: 'Report an issue' },
      icon: 'camera',
      keywords: '投诉 举报 反映问题',
    },
  ],
}
