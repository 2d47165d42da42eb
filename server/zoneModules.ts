/** What a zone is made of. The one place from which the intranet's code is reached, and only when that zone is asked for. */
import { operations } from '#contract'
import type { Config, AppOptions } from '#platform'
import { modules } from './modules.ts'

export const loadZone = async (zone: Config['zone']): Promise<Pick<AppOptions, 'modules' | 'operations'>> =>
  zone === 'intranet' ? import('./intranet.ts') : { modules, operations }
