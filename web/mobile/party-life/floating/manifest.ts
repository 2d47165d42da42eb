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
    { section: 'services', order: 40, href: '/floating', title: { zh: '外出登记', en: 'Going away' }, visible: isMember },
    { section: 'life', order: 60, href: '/pass', title: { zh: '我的活动证', en: 'My pass' }, visible: isMember },
    { section: 'life', order: 70, href: '/floating/hosts', title: { zh: '找组织', en: 'Find a host' }, visible: isMember },
    {
      section: 'life',
      order: 80,
      href: () => `/floating/year/${thisYear()}`,
      title: { zh: '我的台账', en: 'My year away' },
      visible: isMember,
    },
  ],
}
