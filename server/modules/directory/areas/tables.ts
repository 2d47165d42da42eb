import { areaLevels } from '#contract/directory/areas'
import type { Placement } from '#platform'

export const tables: Placement[] = [{ table: 'areas.area', placement: 'reference', values: { level: areaLevels }, open: 'no persons' }]
