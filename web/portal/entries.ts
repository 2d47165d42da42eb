/** What the front page leads to. The texts are `portal.entries.<key>`, and the pictures are in Picture.tsx. */
import { type DemoTarget, intranetTargets } from '../shared/demo/targets.ts'

export interface Entry {
  href: string
  /** Where the demo opens instead, and as whom. */
  demo?: DemoTarget
}

const [secretary, county, province] = ['19900000001', '19900000032', '19900000033']
const [clerk, dutyOfficer, dispatcher] = ['19900000052', '19900000063', '19900000072']

const openedBy = (phone: string, href: string): Entry => ({ href, demo: { phone, path: href } })

/** Outside the demo the visitor's post is not known, so the console chooses the page. */
const workArea = (area: string, phone: string, path: string): Entry => ({ href: `/console/areas/${area}`, demo: { phone, path } })

export const entries = {
  phone: openedBy(secretary, '/'),
  console: openedBy(county, '/console'),
  screen: openedBy(province, '/screen'),
  party: workArea('party', county, '/console/party-overview'),
  cadres: { href: '/console/areas/cadres', demo: intranetTargets.cadres },
  servants: { href: '/console/areas/servants', demo: intranetTargets.servants },
  talent: workArea('talent', county, '/console/talent-overview'),
  data: workArea('data', province, '/console/data'),
  command: workArea('command', dutyOfficer, '/console/command'),
  media: workArea('media', province, '/console/media'),
  training: workArea('training', county, '/console/training'),
  exhibition: { href: '/exhibition' },
  governance: workArea('governance', dispatcher, '/console/reports'),
  services: workArea('services', clerk, '/console/counter'),
  extranet: openedBy(province, '/console'),
  intranet: { href: '/console/areas/cadres', demo: { ...intranetTargets.cadres, path: '/console' } },
} satisfies Record<string, Entry>

export type EntryKey = keyof typeof entries

export const sections = {
  apps: ['phone', 'console', 'screen'],
  modules: ['party', 'cadres', 'servants', 'talent'],
  centres: ['data', 'command', 'media', 'training', 'exhibition'],
  residents: ['governance', 'services'],
  networks: ['extranet', 'intranet'],
} as const satisfies Record<string, readonly EntryKey[]>
