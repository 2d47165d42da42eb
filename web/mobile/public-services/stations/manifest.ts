import { type Feature, page } from '../../ui/feature.ts'

const chunk = () => import('../../pages/services.ts')

export const stations: Feature = {
  translations: () => import('../../../shared/public-services/stations/translations.ts'),
  pages: [
    page('/stations/:id', async () => (await chunk()).Station, { public: true }),
    page('/stations/:id/book', async () => (await chunk()).BookAppointmentPage),
  ],
}
