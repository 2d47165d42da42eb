import { floatReasons, floatSides, passStates } from '#contract/party-life/floating'
import { disputeOutcomes, participationStates } from '#contract/party-life/participations'
import { copyKinds } from '#contract/party-life/passes'
import {
  type TableDefinition,
  nodeHandledBy,
  nodeHistory,
  nodePath,
  nodeReference,
  sql,
  areaHistory,
  personHandledBy,
  personHistory,
  staysOnMerge,
  withMergeRules,
} from '#platform'
import { floatActions, floatStates } from '#rules'
import { guestBranchReference, hostReference } from './references.ts'
import { contactReference } from './projections.ts'

// `open` gives the reason why a table needs no row-level security.

const distributedByCounty = (table: string) => ({ table, placement: 'distributed', by: 'county' }) as const

const withMember = nodeHandledBy('follows its member, whom a merger transfers')
const floatingMember = personHandledBy('floating.followOthers moves or closes the registration')

export const tables: TableDefinition[] = [
  {
    ...distributedByCounty('floating.registration'),
    values: { reason: floatReasons, state: floatStates },
    references: {
      organisation_id: withMember,
      host_id: hostReference,
      host_path: nodePath,
      branch_id: guestBranchReference,
      branch_path: nodePath,
      group_id: nodeHandledBy('a group with guests cannot end'),
      area_code: areaHistory,
      member_id: withMergeRules(floatingMember, {
        policy: 'block',
        isLive: () => sql`t.state not in ('RETURNED', 'CLOSED')`,
        obstacle: { zh: '已登记为流动党员，请先办理返回。', en: 'It is registered as floating. End that registration first.' },
      }),
      contact_id: contactReference,
      hands: personHistory,
    },
  },
  { ...distributedByCounty('floating.entry'), values: { action: floatActions, side: floatSides } },
  { ...distributedByCounty('floating.letter_count'), open: 'no persons', references: { organisation_id: nodeHistory } },
  {
    ...distributedByCounty('floating.issuer_key'),
    open: 'no persons',
    sealed: [{ column: 'private_sealed' }],
    references: { organisation_id: nodeHistory },
  },
  {
    ...distributedByCounty('floating.pass'),
    values: { state: passStates },
    references: {
      issuer_id: nodeHistory,
      co_signed_id: nodeHistory,
      member_id: staysOnMerge(floatingMember, 'belongs to an ended registration'),
    },
  },
  {
    ...distributedByCounty('floating.copy'),
    values: { kind: copyKinds },
    open: 'holds only a masked name in signed text; any host that scans the code must find it',
  },
  {
    ...distributedByCounty('floating.participation'),
    values: { attendance: participationStates, outcome: disputeOutcomes },
    references: {
      organisation_id: withMember,
      host_id: nodeHistory,
      host_path: nodePath,
      member_id: staysOnMerge(personHistory, 'belongs to an ended registration'),
    },
  },
  {
    ...distributedByCounty('floating.door_check'),
    references: { organisation_id: nodeHistory, member_id: staysOnMerge(personHistory, 'belongs to an ended registration') },
  },
  distributedByCounty('floating.opinion'),
  {
    ...distributedByCounty('floating.host_place'),
    open: 'the office contact of a host, not of a person',
    references: {
      organisation_id: nodeReference({
        on: ['merged', 'dissolved'],
        policy: 'end',
        isLive: () => sql`t.takes_in`,
        set: sql`takes_in = false, version = version + 1`,
      }),
    },
  },
  { ...distributedByCounty('floating.open_gathering'), open: 'no persons', references: { organisation_id: nodeHistory } },
]
