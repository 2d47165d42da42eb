import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const holidays = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    holidays: {
      title: { zh: '节假日设置', en: 'Holidays' },
      keywords: 'jiejiarishezhi jjrsz 放假 调休',
      area: areas.settings,
      order: 80,
      path: '/holidays',
      needs: ['manage:installation'],
      load: async () => (await import('./HolidaysPage.tsx')).HolidaysPage,
    },
  },
})
