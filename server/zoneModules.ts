/** Loads a zone's modules and operations. This is the only import of intranet code, and it runs only for that zone. */
import { operations } from '#contract'
import type { Config, AppOptions } from '#platform'
import { modules } from './modules.ts'

export const loadZone = async (zone: Config['zone']): Promise<Pick<AppOptions, 'modules' | 'operations'>> =>
  zone === 'intranet' ? import('./intranet.ts') : { modules, operations }
