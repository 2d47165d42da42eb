/** Partner API for reports. An agency's system reads the reports that involve the agency, and takes steps while it is the handling unit. */
import {
  redactForReader,
  applyStep,
  serializeCase,
  readCaseDetail,
  assertStepAllowed,
  assertValidAnswers,
  hideEntriesAfterRemoval,
  listOfficeTurns,
  type CaseDetail,
  type CaseReader,
} from '#modules/core/cases'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/public-services/partners'
import { type Context, DomainError, listPage, newestFirst, onBehalfOf, type Services, sql } from '#platform'
import { claimReportFiles, dueAt, type Keys, getReportRow, buildReportTimeline, withMergedText } from '#modules/public-services/reports'
import { type Partner, authenticatePartner } from './partners.ts'

const authenticateDepartment = (ctx: Context) => authenticatePartner(ctx, undefined, 'DEPARTMENT')
const sidesOf = ({ agencyId }: Partner, { offices }: CaseDetail) => (offices.get('unit')?.id === agencyId ? ['unit'] : [])

/** Runs `work` with access to only this report, and audits it under the system's name. @throws DomainError KEY_REFUSED, NOT_FOUND */
export async function withAssignedReport<T>(
  ctx: Context,
  keys: Keys,
  caseId: string,
  action: 'read' | 'move',
  work: (caseCtx: Context, detail: CaseDetail, partner: Partner, reader: CaseReader) => Promise<T>,
): Promise<T> {
  const partner = await authenticateDepartment(ctx)
  return ctx.as({ ...onBehalfOf({ id: partner.id, name: `对接系统：${partner.name}` }), record: caseId }, async (caseCtx) => {
    const which = sql`k.id = ${caseId} and k.procedure = 'report'
      and exists (select from cases.turn t where t.county = k.county and t.case_id = k.id and t.node_id = ${partner.agencyId})`
    const detail = await readCaseDetail(caseCtx, keys, which, action === 'move')
    caseCtx.audit({
      operation: action === 'move' ? contract.moveGiven.id : contract.getGiven.id,
      county: detail.county,
      subjectId: caseId,
      rows: 1,
    })
    const party = { own: false, sides: sidesOf(partner, detail) }
    const turns = await listOfficeTurns(caseCtx, caseId, partner.agencyId)
    const { whole, reader } = hideEntriesAfterRemoval(redactForReader(detail, party), party, turns)
    return work(caseCtx, whole, partner, reader)
  })
}

export async function listAssignedReports(ctx: Context, query: QueryOf<typeof contract.listGiven>) {
  const { agencyId } = await authenticateDepartment(ctx)
  return listPage(ctx, query, {
    columns: sql<ReturnsOf<typeof contract.listGiven>['items'][number]>`id, number, state, entries`,
    from: sql`reports.report`,
    where: sql`unit_id = ${agencyId} and is_open`,
    order: newestFirst(sql`made_at`, sql`id`),
  })
}

export async function serializeAssignedReport(
  ctx: Context,
  keys: Keys,
  detail: CaseDetail,
  reader: CaseReader,
): Promise<ReturnsOf<typeof contract.getGiven>> {
  const { id, number, category, areaCode, spot, state } = await getReportRow(ctx, detail)
  const view = await serializeCase(ctx, detail, reader)
  const story = await withMergedText(ctx, keys, { caseId: id, sides: reader.sides }, buildReportTimeline(detail, view, ctx.now))
  const next = { dueAt: dueAt(detail)?.toISOString() ?? null, entries: detail.rows.length, steps: view.steps.map(({ step }) => step) }
  return { id, number, category, areaCode, spot, state, ...next, ...story }
}

/**
 * Takes a step under the same rules as for staff. Idempotent by `entryId`.
 * @throws DomainError WRONG_STATE, INVALID, ID_TAKEN, FILE_MISSING
 */
export async function takeAssignedReportStep(
  ctx: Context,
  keys: Services,
  detail: CaseDetail,
  partner: Partner,
  entryId: string,
  { step, ...input }: BodyOf<typeof contract.moveGiven>,
): Promise<void> {
  const { defined, rows } = detail
  const existing = rows.find(({ id }) => id === entryId)
  if (existing?.step === step && existing.nodeId === partner.agencyId) return
  if (existing !== undefined) throw new DomainError('ID_TAKEN')
  const [side = ''] = sidesOf(partner, detail)
  await assertStepAllowed(ctx, detail, { step, side })
  const answers = 'fileIds' in input ? { note: input.note, after: await claimReportFiles(ctx, input.fileIds) } : input
  assertValidAnswers(defined, side, defined.forms[defined.steps[step]?.form ?? ''] ?? {}, answers)
  await applyStep(ctx, keys, detail, { entryId, step, side, nodeId: partner.agencyId, answers })
}
