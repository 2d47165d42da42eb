/** Partner API for reports. An agency's system reads the reports that involve the agency, and takes steps while it is the handling unit. */
import { asReadBy, move, present, readCaseDetail, refuse, refuseAmiss, type CaseDetail } from '#modules/core/cases'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/public-services/partners'
import { afterCursor, type Context, DomainError, onBehalfOf, keyOfMoment, pageOf, sql, type Services } from '#platform'
import { attach, dueAt, type Keys, rowOf, storyOf } from '#modules/public-services/reports'
import { type Partner, partnerOf } from './partners.ts'

const systemOf = (ctx: Context) => partnerOf(ctx, undefined, 'DEPARTMENT')
const sidesOf = ({ agencyId }: Partner, { offices }: CaseDetail) => (offices.get('unit')?.id === agencyId ? ['unit'] : [])

/** Runs `work` with access to only this report, and audits it under the system's name. @throws DomainError KEY_REFUSED, NOT_FOUND */
export async function withGiven<T>(
  ctx: Context,
  keys: Keys,
  caseId: string,
  does: 'read' | 'move',
  work: (part: Context, whole: CaseDetail, partner: Partner) => Promise<T>,
): Promise<T> {
  const partner = await systemOf(ctx)
  return ctx.as({ ...onBehalfOf({ id: partner.id, name: `对接系统：${partner.name}` }), record: caseId }, async (part) => {
    const which = sql`k.id = ${caseId} and k.procedure = 'report'
      and exists (select from cases.turn t where t.county = k.county and t.case_id = k.id and t.node_id = ${partner.agencyId})`
    const whole = await readCaseDetail(part, keys, which, does === 'move')
    part.audit({
      operation: does === 'move' ? contract.moveGiven.id : contract.getGiven.id,
      county: whole.county,
      subjectId: caseId,
      rows: 1,
    })
    return work(part, asReadBy(whole, { sides: sidesOf(partner, whole) }), partner)
  })
}

export async function listGiven(ctx: Context, { cursor, limit }: QueryOf<typeof contract.listGiven>) {
  const { agencyId } = await systemOf(ctx)
  const rows = await ctx.query(sql<ReturnsOf<typeof contract.listGiven>['items'][number] & { key: string }>`
    select id, number, state, entries, ${keyOfMoment(sql`made_at`)} as key from reports.report
    where unit_id = ${agencyId} and is_open and ${afterCursor(cursor, { at: sql`made_at`, id: sql`id` })} order by made_at desc, id desc limit ${limit + 1}`)
  return pageOf(rows, limit)
}

export async function getGiven(ctx: Context, whole: CaseDetail, partner: Partner): Promise<ReturnsOf<typeof contract.getGiven>> {
  const { id, number, category, areaCode, spot, state } = await rowOf(ctx, whole)
  const shown = await present(ctx, whole, { own: false, sides: sidesOf(partner, whole) })
  const next = { dueAt: dueAt(whole)?.toISOString() ?? null, entries: whole.rows.length, steps: shown.steps.map(({ step }) => step) }
  return { id, number, category, areaCode, spot, state, ...next, ...storyOf(whole, shown, ctx.now) }
}

/**
 * Takes a step under the same rules as for staff. Idempotent by `entryId`.
 * @throws DomainError WRONG_STATE, INVALID, ID_TAKEN, FILE_MISSING
 */
export async function moveGiven(
  ctx: Context,
  keys: Services,
  whole: CaseDetail,
  partner: Partner,
  entryId: string,
  { step, ...said }: BodyOf<typeof contract.moveGiven>,
): Promise<void> {
  const { defined, rows } = whole
  const before = rows.find(({ id }) => id === entryId)
  if (before?.step === step && before.nodeId === partner.agencyId) return
  if (before !== undefined) throw new DomainError('ID_TAKEN')
  const [side = ''] = sidesOf(partner, whole)
  await refuse(ctx, whole, { step, side })
  const answers = 'fileIds' in said ? { note: said.note, after: await attach(ctx, said.fileIds) } : said
  refuseAmiss(defined, side, defined.forms[defined.steps[step]?.form ?? ''] ?? {}, answers)
  await move(ctx, keys, whole, { entryId, step, side, nodeId: partner.agencyId, answers })
}
