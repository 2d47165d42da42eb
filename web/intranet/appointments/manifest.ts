import { areas } from '../areas.ts'
import { defineFeature } from '../../console/ui/feature.ts'

export const appointments = defineFeature({
  pages: {
    appointments: {
      title: { zh: '选拔任用', en: 'Appointments' },
      keywords: 'appointments',
      area: areas.appointments,
      order: 10,
      path: '/appointments',
      needs: ['keep:personnel'],
      load: async () => (await import('./pages.tsx')).CadreAppointmentsPage,
    },
    establishment: {
      title: { zh: '编制职数', en: 'Establishment' },
      keywords: 'establishment',
      area: areas.appointments,
      order: 20,
      path: '/establishment',
      needs: ['keep:personnel'],
      load: async () => (await import('./EstablishmentPage.tsx')).EstablishmentPage,
    },
    travel: {
      title: { zh: '因私出国（境）', en: 'Travel abroad' },
      keywords: 'travel',
      area: areas.appointments,
      order: 30,
      path: '/travel',
      needs: ['keep:personnel'],
      load: async () => (await import('./pages.tsx')).CadreTravelPage,
    },
    documents: {
      title: { zh: '证件保管', en: 'Travel documents' },
      keywords: 'documents',
      area: areas.appointments,
      order: 40,
      path: '/documents',
      needs: ['keep:personnel'],
      load: async () => (await import('./pages.tsx')).TravelDocumentsPage,
    },
  },
})
