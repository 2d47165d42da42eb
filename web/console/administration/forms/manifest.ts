import { areas } from '../../ui/areas.ts'
import { departments, partyOffices, serviceManagers } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

const panels = () => import('../../../shared/administration/forms/CasePanels.tsx')

export const forms = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    forms: {
      title: { zh: '表单管理', en: 'Forms' },
      keywords: 'biaodanguanli bdgl 问卷 填报 收集 请示批复 活动报名 困难帮扶',
      area: areas.data,
      order: 12,
      audiences: [...partyOffices, ...serviceManagers, ...departments],
      path: '/forms',
      needs: ['take:case'],
      load: async () => (await import('./FormsPage.tsx')).FormsPage,
    },
  },
  links: [
    // An approver (审批人) cannot open the page for burden reduction, which lists the requests.
    [/^\/cases\/([\w-]+)\?of=[\w-]+&kind=info-request&/, (_own, id) => `/cases?case=${id}`],
    [/^\/organisation\/cases\?kind=info-request&/, () => '/cases'],
    [/^\/forms\/replies\/([\w-]+)/, (_own, id) => `/forms?view=sent&reply=${id}`],
    [/^\/forms\/([\w-]+)\?of=([\w-]+)/, (_own, id, organisationId) => `/forms?view=fill&fill=${id}_${organisationId}`],
  ],
  casePanels: {
    'form-approval': { load: async () => (await panels()).ApprovalPanel },
    'info-request': { load: async () => (await panels()).RequestedFormPanel, narrow: true },
  },
})
