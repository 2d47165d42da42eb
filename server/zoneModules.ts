/** What a zone is made of. The one place from which the intranet's code is reached, and only when that zone is asked for. */
import { operations } from '#contract'
import type { Config, HouseOptions } from '#platform'
import { modules } from './modules.ts'

export const partsOf = async (zone: Config['zone']): Promise<Pick<HouseOptions, 'modules' | 'operations'>> =>
  zone === 'intranet' ? import('./intranet.ts') : { modules, operations }
