/** Demo data: the highway bureau's previous assessment, held on site at its sixteen offices. history.ts adds the running one. */
import { demoId, directlyBelow, findNode } from '#modules/directory/organisations'
import { type Context, insert, sql } from '#platform'
import { dayOf, buildFeedback, draftFeedbackText, reportingYear, yearEnd } from '#rules'
import { FactReader } from '../facts.ts'
import { measureWithScheme } from '../measure.ts'
import type { Session } from '../read.ts'
import { standardScheme as scheme } from '../scheme/defaultScheme.ts'

export async function seed(ctx: Context): Promise<void> {
  const bureau = await findNode(ctx, demoId('highways'))
  if (bureau === undefined) throw new Error('the organisations of the demo come before its assessments')
  const [{ county, path }, year] = [bureau, reportingYear(dayOf(ctx.now)) - 1]
  const [assessmentId, title, at] = [demoId('assessment', String(year)), `${year}年度基层党建考核`, `${year}-11-20T10:00:00+08:00`]
  const organisation = { organisationId: bureau.id, organisationName: bureau.name }
  await ctx.query(
    insert('assessments.assessment', { county, id: assessmentId, ...organisation, path, year, title, state: 'CLOSED', scheme }),
  )
  const changes = [{ zh: '照通用方案起草', en: 'Drafted from the standard scheme' }]
  await ctx.query(
    insert('assessments.edition', { county, assessmentId, number: 1, path, title, scheme, changes, byName: '赵建军', at, publishedAt: at }),
  )
  const units = await ctx.query(sql<{ unitId: string; unitName: string; areaCode: string; path: string }>`
    select id as unit_id, short_name as unit_name, area_code, path from (${directlyBelow([bureau.id])}) o`)
  const sessions = units.map(async (unit) => {
    const measured = await measureWithScheme(scheme, new FactReader(ctx, unit.path, year))
    return { county, id: demoId('session', assessmentId, unit.unitId), assessmentId, ...unit, state: 'SETTLED', measured }
  })
  const sessionRows = await Promise.all(sessions)
  await ctx.query(insert('assessments.session', sessionRows))
  for (const [n, session] of sessionRows.entries()) await seedResult(ctx, session, n, path, year)
}

/**
 * Seeds three experts' scores and a released result. Only indicators computed from records need rectification.
 * @param n the index of the unit
 */
async function seedResult(
  ctx: Context,
  session: Pick<Session, 'county' | 'id' | 'path' | 'measured'>,
  n: number,
  officePath: string,
  year: number,
) {
  const { county, id: sessionId, path, measured } = session
  const seats = ['杨正坤', '和丽芳', '段永平'].map((name, e) => ({
    county,
    sessionId,
    accountId: demoId('expert', name),
    path,
    name,
    chairs: e === 0,
  }))
  const marked = scheme.indicators.filter(({ kind }) => kind === 'RUBRIC')
  const scores = seats.map(({ accountId }, e) => ({
    county,
    id: demoId('score', sessionId, accountId),
    sessionId,
    accountId,
    path: officePath,
    turn: 1,
    marks: Object.fromEntries(marked.map(({ code }, i) => [code, 8000 + 100 * (((n * 7 + i * 5) % 13) + e)])),
    givenAt: `${year}-12-10T16:00:00+08:00`,
  }))
  const marks = scores.map((score) => score.marks)
  const result = buildFeedback(scheme, measured ?? {}, [], marks, { on: yearEnd(year), at: county })
  if (result === null) throw new Error('a unit of the demo without a result')
  const lines = result.lines.map((line) => ({ ...line, toMend: line.toMend && line.fromRecords }))
  const feedback = { ...result, ...draftFeedbackText(result.lines), lines, number: 1, causes: [], changes: [] }
  const release = { accountId: demoId('told', '赵建军'), byName: '赵建军', toldAt: `${year}-12-15T10:00:00+08:00` }
  const restsOn = { scores: scores.length, recusals: 0, findings: 0 }
  await ctx.query(insert('assessments.seat', seats))
  await ctx.query(insert('assessments.score', scores))
  await ctx.query(insert('assessments.result', { county, sessionId, number: 1, path, feedback, restsOn, ...release }))
}
