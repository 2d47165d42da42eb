import { pictureUses, ringStates, roomParts } from '#contract/core/rooms'
import { type TableDefinition, nodeHistory, postHolder, personHistory } from '#platform'

// `open` gives the reason why a table needs no row-level security.

const byCounty = { placement: 'distributed', by: 'county' } as const

export const tables: TableDefinition[] = [
  {
    table: 'rooms.room',
    ...byCounty,
    open: 'only a title and an organisation; read before access is checked',
    references: { organisation_id: nodeHistory },
    files: { unheld: { shown_id: 'a row of rooms.picture' } },
  },
  { table: 'rooms.seat', ...byCounty, values: { part: roomParts }, references: { account_id: postHolder } },
  { table: 'rooms.span', ...byCounty },
  { table: 'rooms.message', ...byCounty },
  {
    table: 'rooms.picture',
    ...byCounty,
    values: { use: pictureUses },
    files: { unheld: { id: 'no other record can use the picture, and it is deleted with this row' } },
    references: { of_account_id: personHistory },
  },
  { table: 'rooms.recording', ...byCounty, references: { account_id: personHistory } },
  { table: 'rooms.invitation', ...byCounty },
  { table: 'rooms.callee', ...byCounty, references: { unit_id: nodeHistory, account_ids: postHolder } },
  {
    table: 'rooms.ring',
    ...byCounty,
    values: { state: ringStates },
    open: 'written for other users and read by account, like notifications',
    references: { account_id: postHolder },
  },
]
