import { type Feature, page } from '../../ui/feature.ts'

export const branch: Feature = {
  translations: () => import('./translations.ts'),
  pages: [page('/party', async () => (await import('./BranchPage.tsx')).BranchPage)],
}
