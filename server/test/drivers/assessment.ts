/** Assessments for tests. */
import { randomUUID } from 'node:crypto'
import pg from 'pg'
import type { z } from 'zod'
import type { Scheme } from '#contract/appraisal/assessments'
import type { TestApp } from '#test-app'
import { type Context, insert, type Node } from '#platform'
import { modules } from '../../modules.ts'

/** A scheme in which the panel marks every indicator. */
export const rubricOnlyScheme: z.output<typeof Scheme> = {
  indicators: [
    { code: '1', parent: null, name: '政治建设', kind: 'RUBRIC', weight: 6000, rubric: [{ from: 0, words: '有待加强' }] },
    { code: '2', parent: null, name: '作用发挥', kind: 'RUBRIC', weight: 4000, rubric: [{ from: 0, words: '有待加强' }] },
  ],
  bands: { GOOD: 9000, FAIRLY_GOOD: 8000, AVERAGE: 6000 },
  caps: { deductions: 1000, bonus: 500 },
}

/** Inserts a published assessment for 2025 with one session directly into the tables. @param experts account ids, the chair first */
export async function insertTestAssessment(ctx: Context, office: Node, unit: Node, experts: readonly string[], scheme = rubricOnlyScheme) {
  const { county } = office
  const [assessmentId, sessionId] = [randomUUID(), randomUUID()]
  const by = { organisationId: office.id, organisationName: office.name, path: office.path }
  await ctx.query(
    insert('assessments.assessment', { county, id: assessmentId, ...by, year: 2025, title: '考核', state: 'PUBLISHED', scheme }),
  )
  const of = { unitId: unit.id, unitName: unit.name, areaCode: `${unit.county}000000`, path: unit.path }
  await ctx.query(
    insert('assessments.session', { county, id: sessionId, assessmentId, ...of, panel: 1, room: 1, startsAt: ctx.now, minutes: 90 }),
  )
  const seats = experts.map((accountId, n) => ({ county, sessionId, accountId, path: unit.path, name: `专家${n + 1}`, chairs: n === 0 }))
  await ctx.query(insert('assessments.seat', seats))
  const invited = { county, assessmentId, path: office.path, state: 'ACCEPTED' }
  const pool = seats.map(({ accountId, name }) => ({ ...invited, accountId, name, memberId: randomUUID(), postId: randomUUID() }))
  await ctx.query(insert('assessments.expert', pool))
  return { assessmentId, sessionId }
}

export const rowSecuredTables = modules
  .flatMap(({ name, tables }) => (name === 'assessments' ? tables : []))
  .flatMap(({ table, open }) => (open === undefined ? [table.slice('assessments.'.length)] : []))

/** Lists the tables with row-level security in which the web role sees a row. @param scope a path; default: no scope */
export async function listVisibleTables({ url }: TestApp, scope?: string): Promise<string[]> {
  const options = `-c role=yigongli_app${scope === undefined ? '' : ` -c app.scope=${scope}`}`
  const client = new pg.Client({ connectionString: url, options })
  await client.connect()
  try {
    const selects = rowSecuredTables.map((name) => `select '${name}' as name where exists (select from assessments.${name})`)
    return (await client.query<{ name: string }>(selects.join(' union all '))).rows.map(({ name }) => name).toSorted()
  } finally {
    await client.end()
  }
}
