/**
 * Continues a report as a new case: in another county, as a complaint, back from a complaint, or split from the report it was merged into.
 */
import { eraseCase, readCaseDetail, type CaseDetail } from '#modules/core/cases'
import { domainError, type Context, sql, type Services, holdFiles } from '#platform'
import { getAttachedFiles } from '#procedures'
import { suggestCategory, redactPersonalNumbers } from '#procedures/reports'
import { continueAsNewCase } from './submit.ts'
import { type Area, findArea } from './places.ts'
import { getReportRow } from './row.ts'
import { collectReporterContent } from './timeline.ts'
import { type Keys, withRecordAccess, type Token } from './tokens.ts'

const areaAt = async (ctx: Context, areaCode: string): Promise<Area> => (await findArea(ctx, { areaCode })) ?? { code: areaCode, name: '' }

/** Erases a case whose text was copied to a new case. Its files are kept for the new case. */
const eraseForwardedCase = (ctx: Context, keys: Keys, { county, id }: CaseDetail) =>
  eraseCase(ctx, keys, { county, id, procedure: 'report', rows: [] })

/**
 * Removes a reporter's follow-ups from the report that theirs was merged into. @returns those entries, ready for the reporter's own case
 */
export async function extractFollowUps(
  ctx: Context,
  { county, id, rows }: CaseDetail,
  { ownCaseId }: Pick<Token, 'ownCaseId'>,
): Promise<CaseDetail['rows']> {
  const entries = rows.filter(({ answers }) => ownCaseId && answers['other'] === ownCaseId)
  if (entries.length === 0) return []
  const fileIds = entries.flatMap(({ answers }) => getAttachedFiles(answers).map(({ fileId }) => fileId))
  await ctx.query(
    sql`update cases.entry set answers = null where county = ${county} and case_id = ${id} and id = any(${entries.map((one) => one.id)}::uuid[])`,
  )
  await holdFiles(
    ctx,
    'cases.case',
    id,
    rows.filter((row) => !entries.includes(row)).map(({ answers }) => getAttachedFiles(answers)),
  )
  await ctx.query(sql`
    update reports.report set photo_ids = array(select one from unnest(photo_ids) one where one <> all(${fileIds}::uuid[])) where county = ${county} and id = ${id}`)
  return entries.map((row) => ({ ...row, answers: { ...row.answers, other: undefined } }))
}

/** Passes the right to confirm to the next token holder after the main reporter has left. @returns whether there was one */
export const promoteNextReporter = async (ctx: Context, caseId: string): Promise<boolean> =>
  (await ctx.find(sql`
    update reports.token set part = 'INHERITED'
    where id = (select id from reports.token where case_id = ${caseId} order by own_case_id is null, made_at, id limit 1) returning id`)) !==
  undefined

/** Splits a merged report off into a new case, with its reporter's later follow-ups. */
export async function splitMergedReport(ctx: Context, keys: Services, joined: CaseDetail, token: Token): Promise<void> {
  const { id, ownCaseId } = token
  if (!ownCaseId) return
  const followUps = await extractFollowUps(ctx, joined, token)
  await ctx.query(sql`update reports.report set others = greatest(0, others - 1) where id = ${joined.id}`)
  await ctx.query(sql`update reports.token set part = 'REPORTED', own_case_id = null where id = ${id}`)
  await withRecordAccess(ctx, ownCaseId, async (caseCtx) => {
    const own = await readCaseDetail(caseCtx, keys, sql`k.id = ${ownCaseId}`)
    const { areaCode, spot, source, category } = await getReportRow(caseCtx, own)
    const content = collectReporterContent({ rows: [...own.rows, ...followUps] })
    await continueAsNewCase(caseCtx, keys, await areaAt(caseCtx, areaCode), { ...content, category }, sql`id = ${id}`, { spot, source })
    await eraseForwardedCase(caseCtx, keys, own)
  })
  if (token.part === 'INHERITED') await promoteNextReporter(ctx, joined.id)
}

/**
 * Forwards a report as a new case. Reports that were merged into it are split off and keep their own location.
 * @param area the area in another county; if omitted, the report becomes a complaint in the same area
 */
export async function forwardReport(ctx: Context, keys: Services, detail: CaseDetail, area?: Area): Promise<void> {
  const { county, id } = detail
  // Split off the current main reporter last, so that the role passes to a token holder who stays.
  const joined = sql<Token>`select * from reports.token where case_id = ${id} and own_case_id is not null order by part = 'INHERITED'`
  for (const token of await ctx.query(joined)) await splitMergedReport(ctx, keys, detail, token)
  const { areaCode, source, forwarded, others, shownArea, withdrawn } = await getReportRow(ctx, detail)
  const metadata = { spot: null, source, others, forwarded: forwarded + 1, ...(shownArea === null && { shownArea, withdrawn }) }
  await continueAsNewCase(
    ctx,
    keys,
    area ?? (await areaAt(ctx, areaCode)),
    collectReporterContent(detail),
    sql`case_id = ${id}`,
    area ? metadata : null,
  )
  // Remove the access of earlier units, so that they do not learn where the report went.
  await ctx.query(
    sql`delete from cases.turn where county = ${county} and case_id = ${id} and side in ('unit', 'committee', '') and node_id <> ${detail.receivedBy}`,
  )
  await eraseForwardedCase(ctx, keys, detail)
}

/**
 * Turns a complaint into an ordinary report, using the discipline office's own description. @throws DomainError WRONG_STATE the second time
 */
export async function returnToCentre(ctx: Context, keys: Services, detail: CaseDetail): Promise<void> {
  if (await ctx.find(sql`select from reports.token where case_id = ${detail.id} and was_complaint`))
    throw domainError(
      'WRONG_STATE',
      '该件曾转至受理中心，不能再次转交。请受理或告知其他受理渠道。',
      'Already referred to the intake centre once. Accept it or refer the reporter elsewhere.',
    )
  await ctx.query(sql`update reports.token set was_complaint = true where case_id = ${detail.id}`)
  const what = redactPersonalNumbers(String(detail.life.answers['thing']))
  const content = { what, category: suggestCategory(what).category }
  await continueAsNewCase(ctx, keys, await areaAt(ctx, detail.areaCode), content, sql`case_id = ${detail.id}`, {
    spot: null,
    source: 'PHONE',
  })
}
