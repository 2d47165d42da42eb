import { type Feature, page } from '../../ui/feature.ts'

export const talents: Feature = {
  pages: [page('/talent/:service?', async () => (await import('./Talent.tsx')).Talent)],
}
