/**
 * Partner API for service cases. A department's system reads applications, so that staff need not retype them, and sends back their steps.
 */
import {
  caseKindSql,
  applyStep,
  serializeCase,
  readCaseDetail,
  assertStepAllowed,
  assertValidAnswers,
  type CaseDetail,
} from '#modules/core/cases'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/public-services/partners'
import { holds } from '#contract/roles'
import { type Context, DomainError, listPage, onBehalfOf, type Services, sql } from '#platform'
import { getAttachedFiles, list, toVoidedName } from '#procedures'
import { dayOf } from '#rules'
import { type Partner, authenticatePartner, renewKeyError } from './partners.ts'

type Keys = Pick<Services, 'secrets'>

const sidesOf = ({ agencyId }: Partner, { offices }: CaseDetail) =>
  [...offices].flatMap(([side, { id }]) => (id === agencyId ? [side] : []))

/** SQL condition: a partner system may handle task `t`. Escalated tasks and read-only access are for people only. */
export const isPartnerTask = sql`t.side in ('window', 'department', 'head', 'station') and not t.raised`

/**
 * Authenticates a department's system. The user who received its key must still head the agency.
 * @throws DomainError KEY_REFUSED, NOT_ALLOWED
 */
async function authenticateDepartment(ctx: Context, { identity }: Pick<Services, 'identity'>): Promise<Partner> {
  const partner = await authenticatePartner(ctx, undefined, 'DEPARTMENT')
  const posts = partner.keyedBy === null ? undefined : await identity.posts(ctx, partner.keyedBy)
  if (posts?.some(({ role, node }) => node.id === partner.agencyId && holds(role, 'decide:case', true)) === false) throw renewKeyError()
  return partner
}

/**
 * Runs `work` with access to only this case, and writes an audit row that the applicant can see.
 * @throws DomainError KEY_REFUSED, NOT_ALLOWED, NOT_FOUND
 */
export async function withAssignedCase<T>(
  ctx: Context,
  keys: Keys & Pick<Services, 'identity'>,
  caseId: string,
  action: 'read' | 'move',
  work: (caseCtx: Context, detail: CaseDetail, partner: Partner) => Promise<T>,
): Promise<T> {
  const partner = await authenticateDepartment(ctx, keys)
  return ctx.as({ ...onBehalfOf({ id: partner.id, name: `对接系统：${partner.name}` }), record: caseId }, async (caseCtx) => {
    const which = sql`k.id = ${caseId} and ${caseKindSql} = 'service'
      and exists (select from cases.turn t where t.county = k.county and t.case_id = k.id and t.node_id = ${partner.agencyId} and ${isPartnerTask})`
    const detail = await readCaseDetail(caseCtx, keys, which, action === 'move')
    const { id: operation } = action === 'move' ? contract.moveGivenCase : contract.getGivenCase
    caseCtx.audit({ operation, county: detail.county, subjectId: detail.applicantId, rows: 1 })
    return work(caseCtx, detail, partner)
  })
}

export async function listAssignedCases(ctx: Context, services: Services, query: QueryOf<typeof contract.listGivenCases>) {
  const { agencyId } = await authenticateDepartment(ctx, services)
  return listPage(ctx, query, {
    columns: sql<ReturnsOf<typeof contract.listGivenCases>['items'][number]>`distinct k.id, k.number, k.procedure, k.state, k.entries`,
    from: sql`cases.turn t join cases.case k on k.county = t.county and k.id = t.case_id`,
    where: sql`t.node_id = ${agencyId} and t.done_on is null and ${isPartnerTask} and ${caseKindSql} = 'service'`,
    order: [['id', sql`k.id`]],
  })
}

export async function serializeAssignedCase(
  ctx: Context,
  detail: CaseDetail,
  partner: Partner,
): Promise<ReturnsOf<typeof contract.getGivenCase>> {
  const { id, number, procedure, version, state, waitsFor, steps } = await serializeCase(ctx, detail, {
    own: false,
    sides: sidesOf(partner, detail),
  })
  return {
    id,
    number,
    procedure,
    version,
    state,
    areaCode: detail.areaCode,
    due: waitsFor.find(({ yours }) => yours)?.due ?? null,
    entries: detail.rows.length,
    answers: detail.life.answers,
    steps: steps.flatMap(({ step, form }) => (detail.defined.steps[step]?.recuses === true ? [] : [{ step, form }])),
  }
}

export const hasFile = ({ rows }: CaseDetail, fileId: string): boolean =>
  rows.flatMap(({ answers }) => getAttachedFiles(answers)).some((file) => file.fileId === fileId)

/**
 * Returns the user who received the key. They could act through it, so the system gets no more rights than they have, and its steps count
 * as theirs for separation of duties.
 * @throws DomainError NOT_ALLOWED
 */
async function getKeyHolder(ctx: Context, { keyedBy }: Partner) {
  const holder = await ctx.find(sql<{ id: string; name: string; personId: string | null; subjectId: string | null }>`
    select id, name, person_id, subject_id from platform.account where id = ${keyedBy}`)
  if (holder !== undefined) return holder
  throw renewKeyError()
}

/**
 * Takes a step under the same rules as for staff. Idempotent by `entryId`.
 * @throws DomainError WRONG_STATE, SAME_PERSON, STALE_VERSION, INVALID, ID_TAKEN
 */
export async function takeAssignedCaseStep(
  ctx: Context,
  keys: Services,
  detail: CaseDetail,
  partner: Partner,
  entryId: string,
  { step, answers, official, seen }: BodyOf<typeof contract.moveGivenCase>,
): Promise<void> {
  const { defined, rows, life } = detail
  const existing = rows.find(({ id }) => id === entryId)
  if (existing?.nodeId === partner.agencyId && [step, toVoidedName(step)].includes(existing.step)) return
  if (existing !== undefined) throw new DomainError('ID_TAKEN')
  const { by = [], form = '', notWhoDid = [], recuses } = Object.hasOwn(defined.steps, step) ? (defined.steps[step] ?? {}) : {}
  const side = (recuses === true ? undefined : list(by).find((one) => sidesOf(partner, detail).includes(one))) ?? ''
  const holder = await getKeyHolder(ctx, partner)
  await ctx.as({ ...onBehalfOf(holder), record: detail.id }, (caseCtx) => assertStepAllowed(caseCtx, detail, { step, side }))
  if (seen !== rows.length) throw new DomainError('STALE_VERSION')
  if (rows.some((row) => notWhoDid.includes(row.step) && row.answers['official'] === official))
    throw new DomainError('SAME_PERSON', {
      sentence: { zh: '审查和决定须由不同的人办理。', en: 'Review and decision must be made by different people.' },
    })
  assertValidAnswers(defined, side, defined.forms[form] ?? {}, answers, dayOf(ctx.now), life.answers)
  await applyStep(ctx, keys, detail, { entryId, step, side, nodeId: partner.agencyId, answers, brought: { official }, handOf: holder.id })
}
