import { memberChanges, contacts, genders, memberships, mobilities, stages } from '#contract/directory/members'
import {
  type TableDefinition,
  nodeDerived,
  nodeHistory,
  personHandledBy,
  personHistory,
  staysOnMerge,
  withMergeRules,
  sql,
} from '#platform'
import { branchReference, groupReference } from './references.ts'
import { identityNumberReference } from './deaths.ts'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'members.member',
    master: 'extranet',
    placement: 'distributed',
    by: 'county',
    values: { gender: genders, stage: stages, membership: memberships, contact: contacts, mobility: mobilities },
    sealed: [
      { column: 'identity_sealed', hash: { column: 'identity_hash', kind: 'identity' } },
      { column: 'former_sealed' },
      { column: 'phone_sealed', hash: { column: 'phone_hash', kind: 'phone' } },
    ],
    references: {
      organisation_id: branchReference,
      group_id: groupReference,
      phone_by: personHistory,
      identity_hash: identityNumberReference,
    },
  },
  {
    table: 'members.affiliation',
    master: 'extranet',
    placement: 'distributed',
    by: 'county',
    open: 'ids only, read together with members.member',
    references: {
      organisation_id: nodeHistory,
      group_id: nodeHistory,
      member_id: staysOnMerge(personHandledBy('written by the departure itself'), 'voided with the registration'),
    },
  },
  {
    table: 'members.change',
    placement: 'distributed',
    by: 'county',
    values: { kind: memberChanges },
    references: {
      organisation_id: nodeHistory,
      other_id: nodeHistory,
      member_id: staysOnMerge(personHandledBy('written by the departure itself'), 'voided with the registration'),
    },
  },
  {
    table: 'members.voided_change',
    placement: 'distributed',
    by: 'county',
    references: {
      organisation_id: nodeHistory,
      other_id: nodeHistory,
      member_id: staysOnMerge(personHistory, 'voided with the registration'),
    },
  },
  {
    table: 'members.merge',
    placement: 'distributed',
    by: 'county',
    open: 'ids, days and officers’ names, read together with members.member',
    references: { kept_id: personHistory, duplicate_id: personHistory, replaced: personHistory },
  },
  {
    table: 'members.rest',
    placement: 'distributed',
    by: 'county',
    references: {
      member_id: withMergeRules(personHistory, {
        policy: 'block',
        isLive: () => sql`t.until_day >= platform.today()`,
        obstacle: { zh: '表决权已被中止。', en: 'Its voting rights are suspended.' },
      }),
    },
  },
  {
    table: 'members.tally',
    master: 'extranet',
    placement: 'distributed',
    by: 'county',
    open: 'no persons',
    references: { organisation_id: nodeDerived },
  },
]
