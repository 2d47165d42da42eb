import { type Feature, page } from '../../ui/feature.ts'

const chunk = () => import('./LegalPages.tsx')

export const legal: Feature = {
  translations: () => import('./translations.ts'),
  pages: [
    page('/terms', async () => (await chunk()).TermsPage, { public: true }),
    page('/privacy', async () => (await chunk()).PrivacyPage, { public: true }),
  ],
}
