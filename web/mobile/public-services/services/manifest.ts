import { type Feature, page, permitted } from '../../ui/feature.ts'

const chunk = () => import('../../pages/services.ts')

export const services: Feature = {
  translations: () => import('./translations.ts'),
  pages: [
    page('/follow', async () => (await chunk()).TrackCasePage, { public: true }),
    page('/items', async () => (await chunk()).Items, { public: true }),
    page('/services/:code', async () => (await chunk()).ItemGuide, {
      public: true,
      pattern: /^\/services\/(?<code>(?:service|life)\.[^/]+)$/,
    }),
    page('/services', async () => (await chunk()).Services),
    page('/services/:code', async () => (await chunk()).Guide),
    page('/services/:code/apply', async () => (await chunk()).Apply),
    page('/cases/:caseId', async () => (await chunk()).CasePage),
    page('/organisation/cases/:procedure?', async () => (await chunk()).OrganisationCases, { back: '/' }),
  ],
  menu: [
    {
      section: 'branch',
      order: 60,
      href: '/organisation/cases/standing',
      title: { zh: '去世、失联等变动', en: 'Death, lost contact and other changes' },
      visible: permitted('take:case', 'read:member'),
    },
    {
      section: 'branch',
      order: 70,
      href: '/organisation/cases/election',
      title: { zh: '换届选举', en: 'Elections' },
      visible: permitted('take:case', 'read:member'),
    },
    { section: 'branch', order: 110, href: '/organisation/cases', title: { zh: '办件', en: 'Cases' }, visible: permitted('take:case') },
  ],
}
