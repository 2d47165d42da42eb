import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const registers = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    registers: {
      title: { zh: '名册', en: 'Registers' },
      keywords: 'mingce mc',
      area: areas.organisation,
      order: 40,
      path: '/o/:scope/registers',
      needs: ['read:register'],
      load: async () => (await import('./Registers.tsx')).RegistersPage,
    },
    resources: {
      title: { zh: '名册', en: 'Registers' },
      keywords: 'mingce mc',
      area: areas.services,
      order: 80,
      path: '/registers',
      needs: ['handle:case'],
      load: async () => (await import('./Registers.tsx')).OwnRegisters,
    },
    roster: {
      title: { zh: '值班表', en: 'Duty roster' },
      keywords: 'zhibanbiao zbb',
      area: areas.governance,
      order: 20,
      path: '/roster',
      needs: ['handle:case'],
      load: async () => (await import('./Registers.tsx')).DutyRosterPage,
    },
    offers: {
      title: { zh: '共建资源', en: 'Resources' },
      keywords: 'gongjianziyuan gjzy',
      area: areas.governance,
      order: 30,
      path: '/offers',
      needs: ['keep:register'],
      load: async () => (await import('./Registers.tsx')).SharedResourcesPage,
    },
  },
})
