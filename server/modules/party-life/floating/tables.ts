import { floatReasons, floatSides, passStates } from '#contract/party-life/floating'
import { disputeOutcomes, participationStates } from '#contract/party-life/participations'
import { copyKinds } from '#contract/party-life/passes'
import type { TableDefinition } from '#platform'
import { floatActions, floatStates } from '#rules'

const keptBy = (table: string) => ({ table, placement: 'distributed', by: 'county' }) as const

export const tables: TableDefinition[] = [
  { ...keptBy('floating.registration'), values: { reason: floatReasons, state: floatStates } },
  { ...keptBy('floating.entry'), values: { action: floatActions, side: floatSides } },
  { ...keptBy('floating.letter_count'), open: 'no persons' },
  { ...keptBy('floating.issuer_key'), open: 'no persons', sealed: [{ column: 'private_sealed' }] },
  { ...keptBy('floating.pass'), values: { state: passStates } },
  {
    ...keptBy('floating.copy'),
    values: { kind: copyKinds },
    open: 'holds only a masked name in signed text; any host that scans the code must find it',
  },
  { ...keptBy('floating.participation'), values: { attendance: participationStates, outcome: disputeOutcomes } },
  keptBy('floating.door_check'),
  keptBy('floating.opinion'),
  { ...keptBy('floating.host_place'), open: 'the office contact of a host, not of a person' },
  { ...keptBy('floating.open_gathering'), open: 'no persons' },
]
