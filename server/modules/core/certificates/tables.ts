import { certificateStatus } from '#pass'
import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'certificates.edition',
    placement: 'distributed',
    by: 'county',
    // A VOIDED edition is listed as revoked, and no longer counts for its case (voiding.ts).
    values: { state: [...Object.keys(certificateStatus), 'VOIDED'] },
    open: 'no names, and reasons under the key of the case; the public status lists are read from it',
  },
]
