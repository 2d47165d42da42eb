import { areaLevels } from '#contract/directory/areas'
import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  { table: 'areas.area', placement: 'reference', values: { level: areaLevels }, open: 'no persons' },
]
