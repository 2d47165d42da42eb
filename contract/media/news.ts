export const apiTag = { name: 'news', description: 'News 资讯' }
