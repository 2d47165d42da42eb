import { areaLevels } from '#contract/directory/areas'
import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  { table: 'areas.area', placement: 'reference', values: { level: areaLevels }, open: 'no persons' },
]
