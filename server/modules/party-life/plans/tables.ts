import { gatheringModes } from '#contract/party-life/meetings'
import { marketWishes } from '#contract/party-life/plans'
import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  { table: 'plans.series', placement: 'distributed', by: 'county', values: { mode: gatheringModes }, open: 'no persons' },
  { table: 'plans.market_days', placement: 'distributed', by: 'county', values: { market_wish: marketWishes }, open: 'no persons' },
  { table: 'plans.kit', placement: 'distributed', by: 'county', open: 'no persons', files: { held: ['file_ids'] } },
]
