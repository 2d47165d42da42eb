import { type Feature, page } from '../../ui/feature.ts'

const chunk = () => import('../../pages/forms.ts')

export const forms: Feature = {
  pages: [
    page('/forms', async () => (await chunk()).FormsPage),
    page('/forms/:formId', async () => (await chunk()).FillPage),
    page('/forms/replies/:replyId', async () => (await chunk()).ReplyPage),
    page('/services/info-request/apply', async () => (await chunk()).NewRequestPage),
  ],
  menu: [
    {
      section: 'party',
      order: 36,
      href: '/forms',
      title: { zh: '表单填报', en: 'Forms' },
      icon: 'review',
      keywords: '报名 请示 帮扶 问卷',
    },
  ],
  casePanels: {
    'form-approval': { load: async () => (await chunk()).ApprovalPanel },
    'info-request': { load: async () => (await chunk()).RequestedFormPanel },
  },
}
