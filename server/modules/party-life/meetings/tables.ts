import { exemptionReasons } from '#contract/party-life/exemptions'
import {
  attendanceStates,
  capacities,
  gatheringModes,
  gatheringStates,
  leaveReasons,
  rollMarkers,
  segmentKinds,
  signers,
} from '#contract/party-life/meetings'
import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  {
    table: 'meetings.gathering',
    placement: 'distributed',
    by: 'county',
    values: { state: gatheringStates, mode: gatheringModes },
    open: 'the life of an organisation, scoped by path; a sign-in must see where one is expected',
  },
  { table: 'meetings.segment', placement: 'distributed', by: 'county', values: { kind: segmentKinds }, open: 'no persons' },
  {
    table: 'meetings.attendance',
    placement: 'distributed',
    by: 'county',
    values: { capacity: capacities, state: attendanceStates, leave_reason: leaveReasons, confirmed_by: rollMarkers },
  },
  {
    table: 'meetings.signature',
    placement: 'distributed',
    by: 'county',
    values: { capacity: signers },
    open: 'read only through its gathering',
  },
  { table: 'meetings.contribution', placement: 'distributed', by: 'county', open: 'read only through its gathering' },
  { table: 'meetings.exemption', placement: 'distributed', by: 'county', values: { reason: exemptionReasons } },
  { table: 'meetings.amendment', placement: 'distributed', by: 'county', open: 'read only through its gathering' },
]
