import { type Feature, page, permitted } from '../ui/feature.ts'
import { hasBranch } from '../ui/tabSets.ts'

export const home: Feature = {
  pages: [page('/tasks', async () => (await import('../pages/me.ts')).TasksPage)],
  menu: [
    {
      section: 'party',
      order: 10,
      href: '/party',
      title: { zh: '网上党支部', en: 'My branch' },
      icon: 'hall',
      keywords: '党务 党建',
      visible: hasBranch,
    },
    {
      section: 'party',
      order: 20,
      href: '/meetings',
      title: { zh: '三会一课', en: 'Meetings' },
      icon: 'meeting',
      keywords: '组织生活 支部党员大会 支委会 党小组会 党课 会议 开会 签到 请假',
      visible: hasBranch,
    },
    {
      section: 'party',
      order: 30,
      href: '/meetings?kind=THEME_DAY',
      title: { zh: '主题党日', en: 'Theme days' },
      icon: 'flag',
      visible: hasBranch,
    },
    {
      section: 'party',
      order: 40,
      href: '/meetings/plan',
      title: { zh: '发起会议', en: 'New meeting' },
      icon: 'plan',
      keywords: '三会一课 发起组织生活 开会',
      visible: permitted('write:gathering'),
    },
    {
      section: 'government',
      order: 40,
      href: '/news/disclosures',
      title: { zh: '三务公开', en: 'Disclosures' },
      icon: 'board',
      keywords: '党务公开 村务公开 财务公开 公示',
    },
    { section: 'government', order: 50, href: '/news', title: { zh: '资讯', en: 'News' }, icon: 'talk', keywords: '新闻 公告' },
    { section: 'government', order: 60, href: '/tasks', title: { zh: '待办事项', en: 'To-do' }, icon: 'bell' },
  ],
}
