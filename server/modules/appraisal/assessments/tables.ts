import { appraisalStates } from '#contract/appraisal/appraisals'
import { assessmentStates, bands, sessionStates } from '#contract/appraisal/assessments'
import { appealStates, mendingStates } from '#contract/appraisal/results'
import { sessionSteps } from '#contract/appraisal/sessions'
import { conflictGrounds, expertStates } from '#contract/appraisal/panels'
import { type TableDefinition, nodeHistory } from '#platform'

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
  { table: 'assessments.session', ...byCounty, values: { state: sessionStates }, references: { unit_id: nodeHistory } },
  { table: 'assessments.expert', ...byCounty, values: { state: expertStates } },
  { table: 'assessments.conflict', ...byCounty, values: { ground: conflictGrounds }, references: { unit_id: nodeHistory } },
  {
    table: 'assessments.draw',
    ...byCounty,
    open: 'published to all who take part; experts appear only as ids',
    references: { asked: nodeHistory, panels: nodeHistory },
  },
  { table: 'assessments.vacancy', ...byCounty },
  { table: 'assessments.plan', ...byCounty, open: 'no persons', references: { placed: nodeHistory } },
  { table: 'assessments.edition', ...byCounty },
  { table: 'assessments.comment', ...byCounty },
  { table: 'assessments.seat', ...byCounty },
  { table: 'assessments.score', ...byCounty },
  { table: 'assessments.step', ...byCounty, values: { kind: sessionSteps } },
  { table: 'assessments.opening', ...byCounty },
  { table: 'assessments.pad', ...byCounty },
  { table: 'assessments.note', ...byCounty },
  { table: 'assessments.appraisal', ...byCounty, values: { state: appraisalStates }, open: 'no persons' },
  { table: 'assessments.secretary', ...byCounty, values: { band: bands } },
  { table: 'assessments.voter', ...byCounty },
  { table: 'assessments.finding', ...byCounty },
  { table: 'assessments.result', ...byCounty },
  { table: 'assessments.acceptance', ...byCounty },
  { table: 'assessments.appeal', ...byCounty, values: { state: appealStates } },
  { table: 'assessments.mending', ...byCounty, values: { state: mendingStates } },
]
