import type { TableDefinition } from '#platform'
import { readCaseFiles } from './storage/fileHolds.ts'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'cases.case',
    placement: 'distributed',
    by: 'county',
    open: 'case status only, without names or answers',
    sealed: [{ column: 'key_sealed' }, { column: 'secret_sealed', hash: { column: 'secret_hash', kind: 'case' } }],
    files: { read: readCaseFiles },
  },
  {
    table: 'cases.turn',
    placement: 'distributed',
    by: 'county',
    open: 'offices and dates; read by the row-level security policies of the other tables',
  },
  { table: 'cases.lease', placement: 'distributed', by: 'county', open: 'ranges of numbers, and the offices that hold them' },
  {
    table: 'cases.slip',
    placement: 'distributed',
    by: 'county',
    open: 'numbers and keyed hashes, read before authentication',
    sealed: [{ column: 'secret_sealed', hash: { column: 'secret_hash', kind: 'case' } }],
  },
  { table: 'cases.calendar', placement: 'local', open: 'no persons' },
  { table: 'cases.entry', placement: 'distributed', by: 'county' },
  { table: 'cases.packed', placement: 'distributed', by: 'county' },
  {
    table: 'cases.concerned',
    placement: 'distributed',
    by: 'county',
    sealed: [
      { column: 'identity_sealed', hash: { column: 'identity_hash', kind: 'identity' } },
      { column: 'phone_sealed', hash: { column: 'phone_hash', kind: 'phone' } },
    ],
  },
]
