import '../party-life/floating/translations.ts'
import '../portal/sync/translations.ts'

export { RelayPackagesPage } from '../portal/sync/carry/RelayPackagesPage.tsx'
export { ExportPackagePage } from '../portal/sync/carry/ExportPackagePage.tsx'
export { DoorCheckPage } from '../party-life/floating/pass/DoorCheckPage.tsx'
export { Pass } from '../party-life/floating/pass/Pass.tsx'
