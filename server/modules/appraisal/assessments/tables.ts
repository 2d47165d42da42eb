import { appraisalStates } from '#contract/appraisal/appraisals'
import { assessmentStates, bands, sessionStates } from '#contract/appraisal/assessments'
import { appealStates, mendingStates } from '#contract/appraisal/results'
import { sessionSteps } from '#contract/appraisal/sessions'
import { conflictGrounds, expertStates } from '#contract/appraisal/panels'
import { type TableDefinition, nodeHistory, personHistory, postHolder, personHandledBy, areaHistory, staysOnMerge } from '#platform'
import { appraisedMemberReference } from './departures.ts'
import { sessionUnitReference } from './panels/voidSessions.ts'

// `open` gives the reason why a table needs no row-level security.

const byCounty = { placement: 'distributed', by: 'county' } as const

export const tables: TableDefinition[] = [
  {
    table: 'assessments.assessment',
    ...byCounty,
    values: { state: assessmentStates },
    open: 'no persons; read by the units below',
    references: { organisation_id: nodeHistory },
  },
  {
    table: 'assessments.session',
    ...byCounty,
    values: { state: sessionStates },
    references: { unit_id: sessionUnitReference, leader_id: postHolder, area_code: areaHistory },
  },
  {
    table: 'assessments.expert',
    ...byCounty,
    values: { state: expertStates },
    references: { account_id: postHolder, member_id: staysOnMerge(postHolder, 'an invitation to one account') },
  },
  {
    table: 'assessments.conflict',
    ...byCounty,
    values: { ground: conflictGrounds },
    references: { unit_id: nodeHistory, account_id: personHistory },
  },
  {
    table: 'assessments.draw',
    ...byCounty,
    open: 'published to all who take part; experts appear only as ids',
    references: { asked: nodeHistory, panels: nodeHistory },
  },
  { table: 'assessments.vacancy', ...byCounty },
  { table: 'assessments.plan', ...byCounty, open: 'no persons', references: { placed: nodeHistory } },
  { table: 'assessments.edition', ...byCounty, references: { account_id: personHistory } },
  { table: 'assessments.comment', ...byCounty },
  { table: 'assessments.seat', ...byCounty, references: { account_id: postHolder } },
  { table: 'assessments.score', ...byCounty, references: { account_id: personHistory } },
  { table: 'assessments.step', ...byCounty, values: { kind: sessionSteps } },
  { table: 'assessments.opening', ...byCounty, references: { account_id: personHistory } },
  { table: 'assessments.pad', ...byCounty, references: { account_id: postHolder } },
  { table: 'assessments.note', ...byCounty, references: { account_id: personHistory } },
  { table: 'assessments.appraisal', ...byCounty, values: { state: appraisalStates }, open: 'no persons' },
  {
    table: 'assessments.secretary',
    ...byCounty,
    values: { band: bands },
    references: { member_id: staysOnMerge(appraisedMemberReference, 'a duplicate with a seat is not merged'), area_code: areaHistory },
  },
  {
    table: 'assessments.voter',
    ...byCounty,
    references: { member_id: staysOnMerge(personHandledBy('the rule for assessments.secretary also removes voters'), 'a secret ballot') },
  },
  { table: 'assessments.finding', ...byCounty, references: { account_id: personHistory } },
  { table: 'assessments.result', ...byCounty, references: { account_id: personHistory } },
  { table: 'assessments.acceptance', ...byCounty },
  { table: 'assessments.appeal', ...byCounty, values: { state: appealStates } },
  { table: 'assessments.mending', ...byCounty, values: { state: mendingStates } },
]
