import { type Feature, isMember, page, permitted } from '../../ui/feature.ts'

export const transfers: Feature = {
  translations: () => import('../../../shared/membership/transfers/translations.ts'),
  pages: [page('/transfers', async () => (await import('./Proposals.tsx')).Proposals)],
  menu: [
    {
      section: 'branch',
      order: 50,
      href: '/organisation/cases/transfer',
      title: { zh: '转接管理', en: 'Manage transfers' },
      icon: 'transfer',
      visible: permitted('take:case', 'read:member'),
    },
    {
      section: 'life',
      order: 90,
      href: '/services/transfer',
      title: { zh: '组织关系转接', en: 'Membership transfer' },
      icon: 'transfer',
      keywords: '转组织关系 转党组织关系 介绍信',
      visible: isMember,
    },
  ],
}
