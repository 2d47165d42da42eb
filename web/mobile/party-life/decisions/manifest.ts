import type { Feature } from '../../ui/feature.ts'

const chunk = () => import('./panels.tsx')

export const decisions: Feature = {
  pages: [],
  menu: [
    {
      section: 'branch',
      order: 75,
      href: '/organisation/cases/village-decision',
      title: { zh: '四议两公开', en: 'Village decisions' },
      icon: 'board',
      visible: ({ post }) => post?.inVillage === true,
    },
  ],
  casePanels: {
    'village-decision': { load: async () => (await chunk()).DecisionPanel },
    disclosure: { load: async () => (await chunk()).DisclosurePanel },
  },
}
