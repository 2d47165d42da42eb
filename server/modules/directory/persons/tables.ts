import { type TableDefinition, personHandledBy } from '#platform'
import { handlerReference } from './followUps.ts'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'persons.person',
    placement: 'local',
    open: 'numbers are sealed; found by keyed hash, and by the id that an account or a case holds',
    sealed: [{ column: 'identity_sealed', hash: { column: 'identity_hash', kind: 'identity' } }],
    indexes: { person_declared_identity: '(identity_hash) where proven_on is null and identity_hash is not null' },
    references: { identity_hash: personHandledBy('a death finds the person by it') },
  },
  {
    table: 'persons.death',
    placement: 'local',
    open: 'numbers are sealed, and found by keyed hash',
    sealed: [{ column: 'identity_sealed', hash: { column: 'identity_hash', kind: 'identity' } }],
    references: { identity_hash: personHandledBy('names the change itself') },
  },
  { table: 'persons.deceased', placement: 'local', open: 'ids only' },
  {
    table: 'persons.follow_up',
    placement: 'local',
    open: 'ids only; the records are read with the rights of the handler',
    references: { node_id: handlerReference },
  },
]
