import { type Feature, page } from '../../ui/feature.ts'

export const sms: Feature = {
  pages: [page('/c', async () => (await import('./ShortLink.tsx')).ShortLink, { public: true })],
}
