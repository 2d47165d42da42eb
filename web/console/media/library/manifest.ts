import { areas } from '../../ui/areas.ts'
import { localLeaders } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

export const library = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    library: {
      title: { zh: '媒体库', en: 'Media library' },
      keywords: 'meitiku mtk 视频 音频 上传 转码 字幕',
      area: areas.media,
      order: 25,
      audiences: [...localLeaders, 'editorial'],
      path: '/media',
      needs: ['edit:content'],
      load: async () => (await import('./LibraryPage.tsx')).LibraryPage,
    },
  },
  casePanels: { film: { load: async () => (await import('../../../shared/media/library/FilmPanel.tsx')).FilmPanel, replaces: ['asset'] } },
})
