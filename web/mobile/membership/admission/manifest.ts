import { type Feature, page, permitted } from '../../ui/feature.ts'

const chunk = () => import('./Admissions.tsx')

export const admission: Feature = {
  translations: () => import('../../../shared/membership/admission/translations.ts'),
  pages: [page('/admissions/*?', async () => (await chunk()).Admissions), page('/me/admission', async () => (await chunk()).Admissions)],
  menu: [
    {
      section: 'branch',
      order: 40,
      href: '/admissions',
      title: { zh: '发展党员', en: 'Admissions' },
      icon: 'admission',
      keywords: '入党 积极分子 转正',
      visible: permitted('read:member'),
    },
    {
      section: 'life',
      order: 100,
      href: '/me/admission',
      title: { zh: '我的入党进程', en: 'My admission progress' },
      icon: 'admission',
      keywords: '入党申请',
    },
  ],
}
