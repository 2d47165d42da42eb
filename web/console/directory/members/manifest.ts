import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const members = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    members: {
      title: { zh: '党员', en: 'Members' },
      keywords: 'dangyuan dy 转接组织关系 zhuanjie 党小组 dangxiaozu dxz 变动记录 biandongjilu 撤销去世 undo transfer group',
      area: areas.party,
      order: 20,
      path: '/o/:scope/members',
      needs: ['read:member'],
      load: async () => (await import('./MembersPage.tsx')).MembersPage,
    },
  },
  links: [
    [/^\/members$/, (own) => `/o/${own}/members`],
    [/^\/member-changes$/, (own) => `/o/${own}/members?changes=all`],
  ],
})
