import { type Feature, page } from '../../ui/feature.ts'

const chunk = () => import('../../pages/news.ts')

export const news: Feature = {
  pages: [
    page('/news', async () => (await chunk()).NewsHomePage, { visitors: true }),
    page('/news/disclosures', async () => (await chunk()).DisclosuresPage, { visitors: true }),
    page('/news/notices', async () => (await chunk()).NoticesPage, { visitors: true }),
    page('/news/search', async () => (await chunk()).NewsSearchPage, { visitors: true }),
    page('/news/:id', async () => (await chunk()).ItemPage, { visitors: true }),
    // Not below /news, where a visitor would get the item page instead of the sign-in form.
    page('/favourites', async () => (await chunk()).FavouritesPage),
  ],
  menu: [{ section: 'life', order: 25, href: '/favourites', title: { zh: '我的收藏', en: 'Favourites' }, icon: 'heart' }],
  casePanels: { article: { load: async () => (await chunk()).ArticlePanel, replaces: ['title', 'text', 'files', 'revision'] } },
}
