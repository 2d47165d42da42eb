import { areas } from '../../console/ui/areas.ts'
import { defineFeature } from '../../console/ui/feature.ts'

export const appointments = defineFeature({
  pages: {
    appointments: {
      title: { zh: '选拔任用', en: 'Appointments' },
      keywords: 'appointments',
      area: areas.cadres,
      order: 110,
      path: '/appointments',
      needs: ['keep:personnel'],
      load: async () => (await import('./pages.tsx')).CadreAppointmentsPage,
    },
    establishment: {
      title: { zh: '编制职数', en: 'Staffing quotas' },
      keywords: 'establishment',
      area: areas.cadres,
      order: 120,
      path: '/establishment',
      needs: ['keep:personnel'],
      load: async () => (await import('./EstablishmentPage.tsx')).EstablishmentPage,
    },
    travel: {
      title: { zh: '因私出国（境）', en: 'Travel abroad' },
      keywords: 'travel',
      area: areas.cadres,
      order: 130,
      path: '/travel',
      needs: ['keep:personnel'],
      load: async () => (await import('./pages.tsx')).CadreTravelPage,
    },
    documents: {
      title: { zh: '证件保管', en: 'Travel documents' },
      keywords: 'documents',
      area: areas.cadres,
      order: 140,
      path: '/documents',
      needs: ['keep:personnel'],
      load: async () => (await import('./pages.tsx')).TravelDocumentsPage,
    },
  },
})
