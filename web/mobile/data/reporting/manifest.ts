import { type Feature, page } from '../../ui/feature.ts'

export const reporting: Feature = {
  translations: () => import('./translations.ts'),
  pages: [page('/figure-requests/:organisationId/:requestId', async () => (await import('./FigureReplyPage.tsx')).FigureReplyPage)],
}
