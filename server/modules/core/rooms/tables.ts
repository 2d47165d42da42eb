import { pictureUses, ringStates, roomParts } from '#contract/core/rooms'
import type { TableDefinition } from '#platform'

const byCounty = { placement: 'distributed', by: 'county' } as const

export const tables: TableDefinition[] = [
  { table: 'rooms.room', ...byCounty, open: 'a title and a place; found before it is known who may enter' },
  { table: 'rooms.seat', ...byCounty, values: { part: roomParts } },
  { table: 'rooms.span', ...byCounty },
  { table: 'rooms.message', ...byCounty },
  { table: 'rooms.picture', ...byCounty, values: { use: pictureUses } },
  { table: 'rooms.recording', ...byCounty },
  { table: 'rooms.invitation', ...byCounty },
  { table: 'rooms.ring', ...byCounty, values: { state: ringStates }, open: 'written for others, read by account, as a notice is' },
]
