import { type Feature, page, permitted } from '../../ui/feature.ts'

const meChunk = () => import('../../pages/me.ts')

export const cases: Feature = {
  translations: () => import('./translations.ts'),
  pages: [
    page('/desk', async () => (await meChunk()).CaseInbox),
    page('/roster', async () => (await meChunk()).Roster),
    page('/below', async () => (await meChunk()).SubordinatesPage),
  ],
  menu: [
    {
      section: 'branch',
      order: 120,
      href: '/roster',
      title: { zh: '值班表', en: 'Duty roster' },
      icon: 'clock',
      visible: permitted('handle:case'),
    },
  ],
}
