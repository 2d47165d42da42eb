import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  { table: 'admission.way', placement: 'distributed', by: 'county', open: 'ids only, read together with the case and counted for quotas' },
  { table: 'admission.book', placement: 'distributed', by: 'county', open: 'numbers and ids only' },
  { table: 'admission.quota', placement: 'distributed', by: 'county', open: 'no persons' },
]
