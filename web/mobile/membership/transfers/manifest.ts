import { type Feature, isMember, page, permitted } from '../../ui/feature.ts'

export const transfers: Feature = {
  translations: () => import('../../../shared/membership/transfers/translations.ts'),
  pages: [page('/transfers', async () => (await import('./Proposals.tsx')).Proposals)],
  menu: [
    {
      section: 'branch',
      order: 50,
      href: '/organisation/cases/transfer',
      title: { zh: '党员转出、转入', en: 'Members who go or come' },
      visible: permitted('take:case', 'read:member'),
    },
    {
      section: 'life',
      order: 90,
      href: '/services/transfer',
      title: { zh: '我要转到别的支部', en: 'I move to another branch' },
      visible: isMember,
    },
  ],
}
