import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  // Links each admission case to its candidate.
  { table: 'admission.way', placement: 'distributed', by: 'county', open: 'ids only, read together with the case and counted for quotas' },
  // Numbered application booklets (入党志愿书).
  { table: 'admission.book', placement: 'distributed', by: 'county', open: 'numbers and ids only' },
  { table: 'admission.quota', placement: 'distributed', by: 'county', open: 'no persons' },
]
