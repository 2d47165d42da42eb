/** The highway bureau assessed its sixteen offices last year, still by travelling; this year's assessment is yet to be drafted. */
import { demoId, directlyBelow, findNode } from '#organisations'
import { type Context, insert, sql } from '#platform'
import { dayOf } from '#rules'
import { recordsOf } from './facts.ts'
import { measureBy } from './measure.ts'
import { standardScheme as scheme } from './standard.ts'

export async function seed(ctx: Context): Promise<void> {
  const bureau = await findNode(ctx, demoId('highways'))
  if (bureau === undefined) throw new Error('the organisations of the demo come before its assessments')
  const [{ county, path }, year] = [bureau, Number(dayOf(ctx.now).slice(0, 4)) - 1]
  const [assessmentId, title, at] = [demoId('assessment', String(year)), `${year}年度基层党建考核`, `${year}-11-20T10:00:00+08:00`]
  const of = { organisationId: bureau.id, organisationName: bureau.name }
  await ctx.query(insert('assessments.assessment', { county, id: assessmentId, ...of, path, year, title, state: 'CLOSED', scheme }))
  const changes = [{ zh: '照通用方案起草', en: 'Drafted from the standard scheme' }]
  await ctx.query(
    insert('assessments.edition', { county, assessmentId, number: 1, path, title, scheme, changes, byName: '赵建军', at, publishedAt: at }),
  )
  const units = await ctx.query(sql<{ unitId: string; unitName: string; areaCode: string; path: string }>`
    select id as unit_id, short_name as unit_name, area_code, path from (${directlyBelow([bureau.id])}) o`)
  const sessions = units.map(async (unit) => {
    const measured = await measureBy(scheme, recordsOf(ctx, unit.path, year))
    return { county, id: demoId('session', assessmentId, unit.unitId), assessmentId, ...unit, state: 'SETTLED', measured }
  })
  await ctx.query(insert('assessments.session', await Promise.all(sessions)))
}
