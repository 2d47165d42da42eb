import { type Feature, page } from '../../ui/feature.ts'

const chunk = () => import('../../pages/services.ts')

export const registers: Feature = {
  translations: () => import('./translations.ts'),
  pages: [
    page('/halls', async () => (await chunk()).Halls, { public: true }),
    page('/halls/:id', async () => (await chunk()).Hall, { visitors: true }),
    page('/exhibits/:id', async () => (await chunk()).Exhibit, { public: true }),
  ],
  menu: [
    { section: 'services', order: 30, href: '/halls', title: { zh: '展厅', en: 'Exhibition halls' }, icon: 'hall', keywords: '参观预约' },
  ],
}
