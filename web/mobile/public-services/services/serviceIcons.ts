/** The icons of life events (一件事) and of the catalogue's categories. They load with the services pages, not with 首页. */
import type { categories } from '#procedures/services'
import type { IconPaths } from '../../ui/TileIcon.tsx'

const card = 'M3 5h18v14H3z'
const circle = 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18z'
const house = 'M4 10l8-7 8 7v11H4z'
const shield = 'M12 3l8 3v6c0 4-3 7.5-8 9-5-1.5-8-5-8-9V6z'

export const categoryIcons: Record<(typeof categories)[number], IconPaths> = {
  BIRTH: ['M8 9h8v12H8z', 'M7 9h10M9 9V7l2-1V4a1 1 0 0 1 2 0v2l2 1v2m-7 4h3m-3 4h3'],
  CHILDCARE: [
    'M3 10a7 7 0 0 1 7-7v7h8c0 8-15 8-15 0z',
    'M18 10V6h3M7 18a1.5 1.5 0 1 0 0 3 1.5 1.5 0 0 0 0-3zM15 18a1.5 1.5 0 1 0 0 3 1.5 1.5 0 0 0 0-3z',
  ],
  MARRIAGE: [
    'M8.5 9.5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11z',
    'M15.5 9.5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11zM15.5 9 13 5.5 14 4h3l1 1.5z',
  ],
  ADOPTION: [house, 'M12 17c-7-4-3-8 0-5 3-3 7 1 0 5z'],
  FAMILY_PLANNING: ['M3 8h18v4H3zm2 4h14v9H5z', 'M12 21V8C4 8 8-1 12 8c4-9 8 0 0 0'],
  DEATH: ['M9 12h6v9H9zm3-9c4 5 1 6 0 6s-4-1 0-6z', 'M12 9v3m-7 9h14'],
  HOUSEHOLD: ['M4 3h16v18H4z', 'M7 3v18m3-10 3.5-3 3.5 3v5h-7z'],
  IDENTITY: [card, 'M15 8.5a1.5 1.5 0 1 0 0 3 1.5 1.5 0 0 0 0-3zM12 16c1-3 5-3 6 0M6 10h3m-3 4h3'],
  RESIDENCE: [card, 'M6 11.5 9 9l3 2.5V15H6zm9-1.5h3m-3 4h3'],
  PROOFS: ['M4 17v-4h6V9a3.4 3.4 0 1 1 4 0v4h6v4z', 'M5 21h14'],
  TRAVEL: [circle, 'M3 12h18M12 3c-5 5-5 13 0 18 5-5 5-13 0-18'],
  DRIVING: ['M3 11h18v7H3z', 'M4 11l3-6h10l3 6M6 18v2m12-2v2M6 14.5h2m8 0h2'],
  PENSION: [shield, 'M9.5 8l2.5 3 2.5-3m-2.5 3v4m-2.5-2.5h5'],
  RETIREMENT: ['M4 10h13v3c0 7-13 7-13 0z', 'M17 11c5-1 5 5-1 5M3 21h16M8 4v3m5-3v3'],
  SOCIAL_CARD: [card, 'M6 9h4v3H6zm0 7h12m-3-7h3'],
  WORK_INJURY: ['M4 14 14 4a4.2 4.2 0 0 1 6 6L10 20a4.2 4.2 0 0 1-6-6z', 'M7 11l6 6M11 7l6 6m-5-1h.1'],
  UNEMPLOYMENT: ['M3 7h18v13H3z', 'M9 7V4h6v3m-5 4v5m4-5v5'],
  JOBS: [
    'M10.5 3a7.5 7.5 0 1 0 0 15 7.5 7.5 0 0 0 0-15z',
    'M16 16l5 5M10.5 6.7a1.8 1.8 0 1 0 0 3.6 1.8 1.8 0 0 0 0-3.6zM7.5 14.5c1-3 5-3 6 0',
  ],
  TRAINING: ['M3 18l8-8c-2-5 3-8 6-7l-3 4 3 3 4-3c1 4-2 8-7 6l-8 8z', 'M7 17l2-2'],
  START_UP: ['M9 17v-2a6.3 6.3 0 1 1 6 0v2z', 'M10 21h4m-2-4v-6l-2-2m2 2 2-2'],
  LABOUR_RIGHTS: [shield, 'M12 7a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM8.5 16c1-4 6-4 7 0'],
  QUALIFICATIONS: ['M3 4h18v13H3z', 'M7 8h10M7 12h3M16 11.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5zM14 16v5l2-1 2 1v-5'],
  HEALTH_INSURANCE: [shield, 'M12 8v7m-3.5-3.5h7'],
  MEDICAL_BILLS: ['M5 3h14v18l-3.5-2-3.5 2-3.5-2L5 21z', 'M12 6v6M9 9h6m-6 6h6'],
  PUBLIC_HEALTH: ['M12 21C-5 10 6-1 12 7c6-8 17 3 0 14z', 'M7 12h2l2-2 2 5 1.5-3H17'],
  CLINICS: ['M18.5 8.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5z', 'M6 3H4v5a4.5 4.5 0 0 0 9 0V3h-2m-2.5 9.5V16a5 5 0 0 0 10 0v-2.5'],
  MINIMUM_LIVING: ['M3 12h18c0 4-2 6-5 7v2H8v-2c-3-1-5-3-5-7z', 'M5 12c1-8 13-8 14 0m-9-3h.1m3.9.5h.1'],
  HARDSHIP: ['M13 12C2 6 10 0 13 5c3-5 11 1 0 7z', 'M3 14v7m0-6h7l4 2H9m5 0 6-2 1 2-8 4-10-2'],
  CHILDREN_IN_NEED: ['M3 10c2-10 16-10 18 0z', 'M9 13a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM5.5 21c1-3 6-3 7 0M16 10v8a1.5 1.5 0 0 0 3 0'],
  OLD_AGE: ['M12 3a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM9 9l3 1-1 5H7z', 'M7 15l-1 6m5-6 1 6m0-11 3 3a1.5 1.5 0 0 1 3 0v8'],
  DISABILITY: ['M10 3a2 2 0 1 0 0 4 2 2 0 0 0 0-4z', 'M10 7v7h6l3 6h2M10 10h5m-8 1a5.2 5.2 0 1 0 7 7'],
  DISASTER: ['M12 5l9 15H3z', 'M10 2l2 3 2-3M8 20l4-7 4 7'],
  VETERANS: [
    'M12 8.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13z',
    'M9 9 6 3h12l-3 6M12 11.5l1 2.3 2.5.2-1.9 1.7.6 2.5-2.2-1.4-2.2 1.4.6-2.5-1.9-1.7 2.5-.2z',
  ],
  SERVICE_FAMILIES: [house, 'M12 10l1 2.3 2.5.2-1.9 1.7.6 2.5-2.2-1.4-2.2 1.4.6-2.5-1.9-1.7 2.5-.2z'],
  SCHOOL: ['M5 21V11c0-7 14-7 14 0v10z', 'M9 6V3h6v3M8 21v-7h8v7m-6-11h4m-6 7h8'],
  STUDENT_AID: ['M2 9l10-5 10 5-10 5z', 'M6 11v6c4 3 8 3 12 0v-6m4-2v7'],
  TEACHING: ['M3 4h18v12H3z', 'M7 8h6m-6 4h3m4-1 6 10M7 16l-1 5'],
  HOMESTEAD: ['M3 11h18v10H3z', 'M3 8l9-5 9 5M3 16h18M9 11v5m6-5v5m-3 0v5'],
  HOUSING_HELP: [house, 'M8.5 14l2.5 2.5 4.5-5'],
  HOUSING_FUND: [house, 'M9.5 10l2.5 3 2.5-3m-2.5 3v4m-2.5-2.5h5'],
  REAL_ESTATE: ['M8 11a5 5 0 1 0 0 10 5 5 0 0 0 0-10z', 'M11.5 12.5 20 4m-2 2 3 3m-6 0 2 2M7 17h.1'],
  FARMLAND: ['M6 7h12l4 13H2z', 'M12 7v13m-7.5-7h15'],
  LAND_USE: ['M3 6l6-2 6 2 6-2v14l-6 2-6-2-6 2z', 'M9 4v14m6-12v14'],
  FOREST: ['M12 3l5 7h-2l5 7H4l5-7H7z', 'M12 17v4m-3 0h6'],
  FARM_SUBSIDIES: ['M9 7C2 13 3 21 8 21h8c5 0 6-8-1-14z', 'M9 7 8 3h8l-1 4M9.5 11l2.5 3 2.5-3m-2.5 3v4m-2.5-2.5h5'],
  CROPS: ['M5 3h14v18H5z', 'M5 6h14m-7 12v-4c-3 0-4-2-4-4 3 0 4 2 4 4 0-2 1-4 4-4 0 2-1 4-4 4'],
  LIVESTOCK: ['M5 9 4 4l5 2h6l5-2-1 5c7 16-21 16-14 0z', 'M10 14h4a2 2 0 0 1 0 4h-4a2 2 0 0 1 0-4zm-1-3h.1m5.9 0h.1'],
  MACHINERY: [
    'M7 11.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9zM19 15.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5z',
    'M5 12V4h7l1 6h8v6m-9.5 1h5M18 10V6M7 16h.1',
  ],
  FISHERY: ['M2 12c4-8 11-7 15-1l5-4v10l-5-4c-4 6-11 7-15-1z', 'M7 11h.1M10 9q2 3 0 6'],
  COOPERATIVES: ['M3 11l3-5 6-3 6 3 3 5v10H3z', 'M8 21v-8h8v8l-8-8m8 0-8 8m3-12h2'],
  SHOPS: ['M5 4h14l2 6q-3 3-6 0-3 3-6 0-3 3-6 0z', 'M5 12v9h14v-9m-9 9v-5h4v5'],
  COMPANIES: ['M4 3h11v18H4z', 'M15 10h5v11h-5M8 7h3m-3 4h3m-3 4h3'],
  FOOD: ['M19 3c-4 2-5 7-4 11h4z', 'M19 14v7M5 3v5a3 3 0 0 0 6 0V3M8 3v18'],
  LICENSED_GOODS: ['M8 7h8l2 3v11H6V10z', 'M7 3h10v4H7zm5 8v6m-3-3h6'],
  TOURISM: ['M2 20 9 7l5 9 3-4 5 8z', 'M18 4a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM7 11l2 2 2-2'],
  SAFETY: ['M4 16C4 3 20 3 20 16z', 'M2 16h20v3H2zm8-5V5h4v6'],
  ROADS: ['M8 3h8l5 18H3z', 'M12 6v1m0 3v2m0 3v3'],
  HAULAGE: ['M2 5h12v11H2z', 'M14 9h5l3 4v3h-8M7 16a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM17 16a2 2 0 1 0 0 4 2 2 0 0 0 0-4z'],
  WATER: ['M12 3c4 5 7 8 7 11a7 7 0 0 1-14 0c0-3 3-6 7-11z', 'M8 15q2-2 4 0t4 0'],
  ENVIRONMENT: ['M6 18C1 7 11 4 20 4c0 10-3 18-14 14z', 'M3 21 14 10'],
  STREETS: ['M12 10a4 4 0 0 1 8 0z', 'M16 6C15 1 7 2 7 7v14m-3 0h6m6-8v2m-3-2-1 1m7-1 1 1'],
  LEGAL_AID: ['M2 14h7c0 4-7 4-7 0zm13 0h7c0 4-7 4-7 0z', 'M2 14l3.5-8L9 14m6 0 3.5-8 3.5 8M5 6h14m-7-3v18m-4 0h8'],
  DISPUTES: ['M3 3h13v10H8l-3 3v-3H3z', 'M19 9h2v9h-2v3l-3-3h-6v-2M7 8l2 2 3-4'],
  REWARDS: ['M7 3h10v7a5 5 0 0 1-10 0z', 'M7 5H3q0 6 4 6m10-6h4q0 6-4 6m-5 4v6m-4 0h8'],
  SOCIETIES: [
    'M12 4a3 3 0 1 0 0 6 3 3 0 0 0 0-6zM7 20c0-9 10-9 10 0z',
    'M4.5 8.5a1.5 1.5 0 1 0 0 3 1.5 1.5 0 0 0 0-3zM19.5 8.5a1.5 1.5 0 1 0 0 3 1.5 1.5 0 0 0 0-3zM2 19q0-4 3-4m17 4q0-4-3-4',
  ],
}

/** Life events, and the popular procedures that have no category. */
const iconsByCode: Partial<Record<string, IconPaths>> = {
  'life.birth': [circle, 'M12 3c-3 3 0 5 2 3m-5.5 5.5v.5m7-.5v.5m-6 3.5q2.5 2 5 0'],
  'life.retirement': ['M4 3h3l2 9h9v3H6.5z', 'M3 18q9 6 18 0M9 15l-1 5m8-5 1 5M8 8h8v4'],
  'life.death': ['M12 4c5 5 4 10 0 13-4-3-5-8 0-13z', 'M8.5 10 2 8c0 6 4 9 10 9s10-3 10-9l-6.5 2M6 21h12'],
  'disability-subsidy': categoryIcons.DISABILITY,
  'senior-card': [card, 'M9 15c-6-3-2-7 0-4.5 2-2.5 6 1.5 0 4.5zm6-5h3m-3 4h3'],
}

/** Returns the icon of an item's category, or the own icon of a life event or procedure. */
export function findServiceIcon({ code, category }: { code: string; category: string | null }): IconPaths | undefined {
  const byCategory: Partial<Record<string, IconPaths>> = categoryIcons
  return category === null ? iconsByCode[code] : byCategory[category]
}
