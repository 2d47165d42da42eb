import { certificateStatus } from '#pass'
import type { Placement } from '#platform'

export const tables: Placement[] = [
  {
    table: 'certificates.edition',
    placement: 'distributed',
    by: 'county',
    values: { state: Object.keys(certificateStatus) },
    open: 'no names, and reasons under the key of the case; the public status lists are read from it',
  },
]
