import '../../shared/public-services/reports/translations.ts'

export { Today } from '../public-services/reports/Mine.tsx'
export { Near } from '../public-services/reports/Near.tsx'
export { OnTheRoad } from '../public-services/reports/OnTheRoad.tsx'
export { Snap } from '../public-services/reports/Snap.tsx'
