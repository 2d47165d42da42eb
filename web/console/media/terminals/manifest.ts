import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

const shared = {
  area: areas.media,
  audiences: ['region', 'township', 'village'],
  needs: ['manage:terminal'],
} as const

export const terminals = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    terminals: {
      ...shared,
      title: { zh: '终端状态', en: 'Terminals' },
      keywords: 'yuanchengjiaoyuzhandian ycjyzd zhongduan 远程教育站点 电视',
      order: 36,
      path: '/o/:scope/terminals',
      load: async () => (await import('./TerminalList.tsx')).TerminalList,
    },
    terminalSchedule: {
      ...shared,
      title: { zh: '每周排播', en: 'Weekly schedule' },
      keywords: 'meizhoupaibo mzpb 节目单',
      order: 37,
      path: '/o/:scope/terminal-schedule',
      load: async () => (await import('./Schedule.tsx')).Schedule,
    },
    terminalPlays: {
      ...shared,
      title: { zh: '播放统计', en: 'Play statistics' },
      keywords: 'bofangtongji bftj',
      order: 38,
      path: '/o/:scope/terminal-plays',
      load: async () => (await import('./PlayTotals.tsx')).PlayTotals,
    },
  },
})
