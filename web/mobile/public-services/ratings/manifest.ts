import { type Feature, page } from '../../ui/feature.ts'

export const ratings: Feature = {
  translations: () => import('../../../shared/public-services/ratings/translations.ts'),
  pages: [page('/rate/:caseId', async () => (await import('./Rate.tsx')).RateByLink, { public: true })],
}
