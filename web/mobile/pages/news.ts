import '../core/cases/translations.ts'
import '../media/news/translations.ts'

export { NoticesPage } from '../core/cases/news/NoticesPage.tsx'
export { DisclosuresPage, FavouritesPage, NewsHomePage, NewsSearchPage } from '../media/news/FeedPages.tsx'
export { ItemPage } from '../media/news/ItemPage.tsx'
export { ArticlePanel } from '../media/news/ArticlePanel.tsx'
