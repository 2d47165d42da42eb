/** The intranet's features: its own, and the console pages that also work in this zone. */
import { appointments } from './appointments/manifest.ts'
import { files } from './files/manifest.ts'
import { judging } from './judging/manifest.ts'
import { rights } from './rights/manifest.ts'
import { roster } from './roster/manifest.ts'
import { servants } from './servants/manifest.ts'
import { features as consoleFeatures } from '../console/features.ts'
import type { Feature, Page } from '../console/ui/feature.ts'
import { areas } from '../console/ui/areas.ts'

const intranetFeatures: Feature[] = [appointments, files, judging, rights, roster, servants]
const sharedPages = ['today', 'organisation', 'members', 'rules', 'exchange', 'holidays', 'status', 'selfcheck']
/** Pages in the shared areas whose operations the intranet does not serve. */
const extranetPages = ['assessing', 'carry', 'linkedAccounts', 'privacyRequests']

/** The intranet has its own page at the address of the console's importer, and has no export jobs. */
export const features: Feature[] = [
  ...consoleFeatures.filter(({ pages }) => !('imports' in pages || 'myExports' in pages)),
  ...intranetFeatures,
]

/** Whether a page exists on the intranet. */
export const isAvailable = (id: string, { area }: Page): boolean =>
  sharedPages.includes(id) ||
  ((area === areas.safety || area === areas.me) && !extranetPages.includes(id)) ||
  intranetFeatures.some(({ pages }) => id in pages)
