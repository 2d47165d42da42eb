import { certificateStatus } from '#pass'
import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  {
    table: 'certificates.edition',
    placement: 'distributed',
    by: 'county',
    values: { state: Object.keys(certificateStatus) },
    open: 'no names, and reasons under the key of the case; the public status lists are read from it',
  },
]
