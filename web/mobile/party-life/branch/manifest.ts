import { type Feature, page, type Viewer } from '../../ui/feature.ts'

const hasPost = ({ post }: Viewer): boolean => post !== null

export const branch: Feature = {
  translations: () => import('./translations.ts'),
  pages: [page('/party', async () => (await import('./BranchPage.tsx')).BranchPage)],
  menu: [
    {
      section: 'party',
      order: 50,
      href: '/announcements',
      title: { zh: '通知公告', en: 'Announcements' },
      icon: 'bell',
      keywords: '签收',
      visible: hasPost,
    },
    {
      section: 'party',
      order: 60,
      href: '/forms',
      title: { zh: '表单填报', en: 'Forms' },
      icon: 'guide',
      keywords: '问卷 报名 请示',
      visible: hasPost,
    },
  ],
}
