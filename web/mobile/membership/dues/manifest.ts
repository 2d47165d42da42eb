import { type Feature, isMember, page, permittedInOwnOrganisation } from '../../ui/feature.ts'

export const dues: Feature = {
  translations: () => import('./translations.ts'),
  pages: [page('/dues/*?', async () => (await import('./Dues.tsx')).Dues)],
  menu: [
    {
      section: 'branch',
      order: 30,
      href: '/dues/book',
      title: { zh: '党费收缴', en: 'Dues collection' },
      icon: 'dues',
      keywords: '收党费 党费台账',
      visible: permittedInOwnOrganisation('keep:dues'),
    },
    {
      section: 'life',
      order: 40,
      href: '/dues',
      title: { zh: '我的党费', en: 'My dues' },
      icon: 'dues',
      keywords: '交党费 缴党费 党费交纳 交纳党费 党费缴纳 缴纳党费 dangfei',
      visible: isMember,
    },
  ],
}
