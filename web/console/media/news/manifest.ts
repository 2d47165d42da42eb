import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'
import { newsPath } from './paths.ts'

export const news = defineFeature({
  translations: () => import('./translations.ts'),
  pages: {
    making: {
      title: { zh: '资讯管理', en: 'News' },
      keywords: 'zixunguanli zxgl 稿件 栏目 报送 头条 置顶 rss',
      area: areas.media,
      order: 10,
      path: newsPath,
      needs: ['handle:content'],
      unless: 'handle:case',
      load: async () => (await import('./NewsPage.tsx')).NewsPage,
    },
  },
  casePanels: {
    article: {
      load: async () => (await import('./ArticlePanel.tsx')).ArticlePanel,
      replaces: ['title', 'text', 'files', 'source', 'corrects', 'revision'],
    },
  },
  links: [[/^\/console\/making(\?.*)/, (_own, search = '') => `${newsPath}${search}`]],
})
