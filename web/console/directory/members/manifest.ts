import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'
import { MembersPage } from './MembersPage.tsx'
import './translations.ts'

export const members = defineFeature({
  pages: {
    members: {
      title: { zh: '党员', en: 'Members' },
      keywords: 'dangyuan dy 转接组织关系 zhuanjie 党小组 dangxiaozu dxz transfer group',
      area: areas.party,
      order: 20,
      path: '/o/:scope/members',
      needs: ['read:member'],
      component: MembersPage,
    },
  },
  links: [[/^\/members$/, (own) => `/o/${own}/members`]],
})
