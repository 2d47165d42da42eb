import { type Feature, page } from '../../ui/feature.ts'

export const privacy: Feature = {
  translations: () => import('../../../shared/portal/privacy/translations.ts'),
  pages: [
    page('/my-data', async () => (await import('./MyDataPage.tsx')).MyDataPage),
    page('/my-data/files', async () => (await import('./MyFilesPage.tsx')).MyFilesPage),
    page('/my-data/unused-files', async () => (await import('./UnusedFilesPage.tsx')).UnusedFilesPage),
  ],
  menu: [{ section: 'account', order: 45, href: '/my-data', title: { zh: '个人信息管理', en: 'My data' } }],
}
