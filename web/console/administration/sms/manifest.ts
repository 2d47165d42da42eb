import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const sms = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    sms: {
      title: { zh: '短信设置', en: 'SMS' },
      keywords: 'duanxinshezhi dxsz 发送记录',
      area: areas.settings,
      order: 60,
      path: '/sms',
      needs: ['manage:installation'],
      load: async () => (await import('./SmsPage.tsx')).SmsPage,
    },
  },
})
