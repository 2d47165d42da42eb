import { type Feature, page } from '../../ui/feature.ts'

export const partnerships: Feature = {
  pages: [page('/wishes', async () => (await import('./WishBoard.tsx')).WishBoard, { visitors: true })],
  menu: [{ section: 'services', order: 25, href: '/wishes', title: { zh: '微心愿', en: 'Small wishes' }, icon: 'heart' }],
}
