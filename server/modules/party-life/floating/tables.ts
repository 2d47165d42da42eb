import { floatReasons, floatSides, passStates } from '#contract/party-life/floating'
import { disputeOutcomes, participationStates } from '#contract/party-life/participations'
import { copyKinds } from '#contract/party-life/passes'
import type { TableDefinition } from '#platform'
import { floatActions, floatStates } from '#rules'

// `open` gives the reason why a table needs no row-level security.

const distributedByCounty = (table: string) => ({ table, placement: 'distributed', by: 'county' }) as const

export const tables: TableDefinition[] = [
  { ...distributedByCounty('floating.registration'), values: { reason: floatReasons, state: floatStates } },
  { ...distributedByCounty('floating.entry'), values: { action: floatActions, side: floatSides } },
  { ...distributedByCounty('floating.letter_count'), open: 'no persons' },
  { ...distributedByCounty('floating.issuer_key'), open: 'no persons', sealed: [{ column: 'private_sealed' }] },
  { ...distributedByCounty('floating.pass'), values: { state: passStates } },
  {
    ...distributedByCounty('floating.copy'),
    values: { kind: copyKinds },
    open: 'holds only a masked name in signed text; any host that scans the code must find it',
  },
  { ...distributedByCounty('floating.participation'), values: { attendance: participationStates, outcome: disputeOutcomes } },
  distributedByCounty('floating.door_check'),
  distributedByCounty('floating.opinion'),
  { ...distributedByCounty('floating.host_place'), open: 'the office contact of a host, not of a person' },
  { ...distributedByCounty('floating.open_gathering'), open: 'no persons' },
]
