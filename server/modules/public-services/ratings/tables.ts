import { ratingLevels } from '#contract/public-services/ratings'
import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  { table: 'ratings.rating', placement: 'distributed', by: 'county', values: { level: ratingLevels } },
]
