import { thisYear } from '../../ui/days.ts'
import { type Feature, isMember, page } from '../../ui/feature.ts'

const chunk = () => import('../../pages/carry.ts')

export const floating: Feature = {
  translations: () => import('./translations.ts'),
  pages: [
    page('/floating/*?', async () => (await import('./Floating.tsx')).Floating),
    page('/pass', async () => (await chunk()).Pass),
    page('/meetings/:organisationId/:gatheringId/door', async () => (await chunk()).DoorCheckPage, { switchPost: true }),
  ],
  menu: [
    {
      section: 'services',
      order: 40,
      href: '/floating',
      title: { zh: '外出登记', en: 'Away registration' },
      icon: 'bus',
      keywords: '流动党员 务工 打工',
      visible: isMember,
    },
    {
      section: 'life',
      order: 60,
      href: '/pass',
      title: { zh: '电子活动证', en: 'My pass' },
      icon: 'card',
      keywords: '流动党员电子活动证 流动党员活动证',
      visible: isMember,
    },
    {
      section: 'life',
      order: 70,
      href: '/floating/hosts',
      title: { zh: '报到点查询', en: 'Find a host' },
      icon: 'place',
      keywords: '流动党员报到',
      visible: isMember,
    },
    {
      section: 'life',
      order: 80,
      href: () => `/floating/year/${thisYear()}`,
      title: { zh: '流动期间活动记录', en: 'Activity record' },
      icon: 'calendar',
      visible: isMember,
    },
  ],
}
