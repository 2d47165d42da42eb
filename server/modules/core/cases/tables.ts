import {
  type TableDefinition,
  nodeHandledBy,
  nodeHistory,
  nodePath,
  personHistory,
  postHolder,
  personHandledBy,
  areaHistory,
  withMergeRules,
} from '#platform'
import { namedMemberMergeRules } from './memberNames.ts'
import { readCaseFiles } from './storage/fileHolds.ts'
import { officeReference } from './workflow/mergers.ts'
import { applicantReference } from './workflow/deaths.ts'
import { namedMemberReference } from './workflow/departures.ts'
import { ownerReference } from './workflow/endedSides.ts'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'cases.case',
    placement: 'distributed',
    by: 'county',
    open: 'case status only, without names or answers',
    sealed: [{ column: 'key_sealed' }, { column: 'secret_sealed', hash: { column: 'secret_hash', kind: 'case' } }],
    files: { read: readCaseFiles },
    references: {
      organisation_id: ownerReference,
      received_by: nodeHandledBy('an open case moves with its turns'),
      about_id: nodeHistory,
      shown_below: nodePath,
      applicant_id: applicantReference,
      area_code: areaHistory,
    },
  },
  {
    table: 'cases.turn',
    placement: 'distributed',
    by: 'county',
    open: 'offices and dates; read by the row-level security policies of the other tables',
    references: {
      node_id: officeReference,
      stands_in_for: nodeHistory,
      person_id: withMergeRules(personHandledBy('the rules for cases.case find the case through it'), {
        policy: 'follow',
        phase: 'request',
      }),
      hands: personHistory,
    },
  },
  {
    table: 'cases.lease',
    placement: 'distributed',
    by: 'county',
    open: 'ranges of numbers, and the offices that hold them',
    references: { node_id: nodeHistory, account_id: postHolder },
  },
  {
    table: 'cases.slip',
    placement: 'distributed',
    by: 'county',
    open: 'numbers and keyed hashes, read before authentication',
    sealed: [{ column: 'secret_sealed', hash: { column: 'secret_hash', kind: 'case' } }],
    references: { node_id: nodeHistory },
  },
  { table: 'cases.calendar', placement: 'local', open: 'no persons' },
  { table: 'cases.entry', placement: 'distributed', by: 'county', references: { node_id: nodeHistory, account_id: personHistory } },
  { table: 'cases.packed', placement: 'distributed', by: 'county' },
  {
    table: 'cases.concerned',
    placement: 'distributed',
    by: 'county',
    sealed: [
      { column: 'identity_sealed', hash: { column: 'identity_hash', kind: 'identity' } },
      { column: 'phone_sealed', hash: { column: 'phone_hash', kind: 'phone' } },
    ],
    references: {
      member_id: withMergeRules(namedMemberReference, ...namedMemberMergeRules),
      identity_hash: personHandledBy('the rules for cases.case find the case through it'),
    },
  },
]
