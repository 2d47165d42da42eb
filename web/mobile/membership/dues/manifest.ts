import { type Feature, isMember, page, permittedInOwnOrganisation } from '../../ui/feature.ts'

export const dues: Feature = {
  translations: () => import('./translations.ts'),
  pages: [page('/dues/*?', async () => (await import('./Dues.tsx')).Dues)],
  menu: [
    {
      section: 'branch',
      order: 30,
      href: '/dues/book',
      title: { zh: '党费账', en: 'Dues book' },
      visible: permittedInOwnOrganisation('keep:dues'),
    },
    { section: 'life', order: 40, href: '/dues', title: { zh: '我的党费', en: 'My dues' }, visible: isMember },
  ],
}
