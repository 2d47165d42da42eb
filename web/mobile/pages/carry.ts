import '../party-life/floating/translations.ts'
import '../portal/sync/translations.ts'

export { CarryOthers } from '../portal/sync/carry/CarryOthers.tsx'
export { CarryOut } from '../portal/sync/carry/CarryOut.tsx'
export { Door } from '../party-life/floating/pass/Door.tsx'
export { Pass } from '../party-life/floating/pass/Pass.tsx'
