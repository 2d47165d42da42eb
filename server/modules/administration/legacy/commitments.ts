/** Maps the operations on pledges and rectification items to cases. */
import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { listCases, moveMyCase, openCase, openMyCase, takeStep } from '#contract/core/cases'
import * as promises from '#contract/legacy/promises'
import * as rectifications from '#contract/legacy/rectifications'
import type { BodyOf } from '#contract/operation'
import { type CaseDetail, readCaseDetail } from '#modules/core/cases'
import { rosterOf } from '#modules/directory/members'
import {
  type Context,
  DomainError,
  domainError,
  handle,
  type Node,
  type RawBuilder,
  type RouteHandler,
  type Services,
  sql,
  validationError,
} from '#platform'
import type { Answers } from '#procedures'
import { dayOf } from '#rules'
import { perform } from './perform.ts'
import { toPromise, toRectification } from './serialize.ts'

/** The path parameters of a write. Without `organisationId`, the case is the caller's own. */
type Target = { organisationId?: string; followUpId?: string } & ({ promiseId: string } | { rectificationId: string })

const caseOf = (target: Target) =>
  'promiseId' in target
    ? { procedure: 'promise', caseId: target.promiseId }
    : { procedure: 'rectification', caseId: target.rectificationId }

const isOwn = (ctx: Context) => sql`(k.county, k.id) in (select county, case_id from cases.turn where person_id = ${ctx.account.subjectId})`

function isTarget(ctx: Context, target: Target): RawBuilder<unknown> {
  const { procedure, caseId } = caseOf(target)
  const scope = target.organisationId === undefined ? isOwn(ctx) : sql`k.organisation_id = ${target.organisationId}`
  return sql`k.id = ${caseId} and k.procedure = ${procedure} and ${scope}`
}

/** Leaves out erased cases, which have no content to present. */
async function readCases(ctx: Context, services: Services, condition: RawBuilder<unknown>): Promise<CaseDetail[]> {
  const rows = await ctx.query(
    sql<{
      county: string
      id: string
    }>`select county, id from cases.case k where ${condition} and key_sealed is not null order by opened_on, id`,
  )
  return Promise.all(rows.map(({ county, id }) => readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`)))
}

/** The caller's pledges and rectification items that are open or were closed this year. */
export async function listOwnCommitments(ctx: Context, services: Services): Promise<object> {
  const isCurrent = sql`(k.closed_on is null or k.closed_on >= ${`${dayOf(ctx.now).slice(0, 4)}-01-01`})`
  const own = await readCases(ctx, services, sql`${isOwn(ctx)} and k.procedure in ('promise', 'rectification') and ${isCurrent}`)
  return {
    promises: own.filter(({ procedure }) => procedure === 'promise').map(toPromise),
    rectifications: own
      .filter(({ procedure }) => procedure === 'rectification')
      .map(toRectification)
      .filter(({ ownerId }) => ownerId === ctx.account.subjectId),
  }
}

async function getMember(ctx: Context, branch: Node, memberId: string, field: string): Promise<{ memberId: string; name: string }> {
  const member = (await rosterOf(ctx, branch)).find((each) => each.memberId === memberId)
  if (member === undefined) throw validationError('NOT_ON_ROSTER', field, '请选择本支部的党员。', 'Choose a member of this branch.')
  return { memberId, name: member.name }
}

/** @throws DomainError NOT_FOUND, ID_TAKEN or STALE_VERSION unless the request is a repeat, a new record or an edit of the latest version */
function isRepeated(stored: { version: number } | undefined, { version, ...input }: { version?: number | undefined }): boolean {
  if (stored !== undefined && isDeepStrictEqual(stored, { ...stored, ...input })) return true
  if (stored?.version === version) return false
  throw new DomainError(stored === undefined ? 'NOT_FOUND' : version === undefined ? 'ID_TAKEN' : 'STALE_VERSION')
}

export function commitmentRoutes(services: Services): RouteHandler[] {
  const read = (ctx: Context, target: Target, lock = false) => readCaseDetail(ctx, services, isTarget(ctx, target), lock)

  async function list(ctx: Context, { id: organisationId }: Node, procedure: string, year: string): Promise<CaseDetail[]> {
    const ids: string[] = []
    let cursor: string | null = null
    do {
      const query: Record<string, unknown> = { view: 'all', procedure, filed: year, limit: 100, ...(cursor !== null && { cursor }) }
      const { items, next } = await perform(ctx, services, listCases, { params: { organisationId }, query })
      ids.push(...items.map(({ id }) => id))
      cursor = next
    } while (cursor !== null)
    return readCases(ctx, services, sql`k.id = any(${ids}::uuid[]) and k.organisation_id = ${organisationId}`)
  }

  async function open(ctx: Context, target: Target, answers: Answers): Promise<CaseDetail> {
    const { procedure, caseId } = caseOf(target)
    const { organisationId } = target
    const body = { procedure, version: 1, answers }
    if (organisationId === undefined) await perform(ctx, services, openMyCase, { params: { caseId }, body })
    else await perform(ctx, services, openCase, { params: { organisationId, caseId }, body })
    return read(ctx, target)
  }

  /** Takes a step. Only notes have an id; another step is a repeat if it equals the last one. */
  async function take(ctx: Context, target: Target, step: string, answers: Answers, seen?: number): Promise<CaseDetail> {
    const detail = await read(ctx, target, true)
    const last = detail.rows.findLast((row) => row.step !== 'follow')
    if (last?.step === step && isDeepStrictEqual(last.answers, answers)) return detail
    const { organisationId, followUpId = randomUUID() } = target
    const params = { caseId: detail.id, entryId: followUpId }
    const body = { step, answers, seen: seen ?? detail.rows.length }
    if (organisationId === undefined) await perform(ctx, services, moveMyCase, { params, body })
    else await perform(ctx, services, takeStep, { params: { ...params, organisationId }, body })
    return read(ctx, target)
  }

  async function putPromise(ctx: Context, target: Target, body: BodyOf<typeof promises.putMyPromise>, more: Answers = {}) {
    const [stored] = await readCases(ctx, services, isTarget(ctx, target))
    if (isRepeated(stored && toPromise(stored), body) && stored) return stored
    const content = { text: body.text, ...(body.dueOn !== null && { dueOn: body.dueOn }) }
    if (stored) {
      const { year, memberId } = toPromise(stored)
      if (body.year === year && (!('memberId' in body) || body.memberId === memberId))
        return take(ctx, target, 'change', content, body.version)
      throw domainError(
        'WRONG_STATE',
        '承诺人和年度不能修改，请结束后重新填写。',
        'The member and year cannot change; close the pledge and write a new one.',
      )
    }
    if (!dayOf(ctx.now).startsWith(body.year)) throw validationError('INVALID', 'body.year', '请填写本年度。', 'Give the current year.')
    return open(ctx, target, { ...more, ...content })
  }

  return [
    handle(promises.listPromises, async (ctx, { node, query }) => ({
      items: (await list(ctx, node, 'promise', query.year)).map(toPromise),
    })),
    handle(promises.putPromise, async (ctx, { node, params, body }) =>
      toPromise(await putPromise(ctx, params, body, { member: await getMember(ctx, node, body.memberId, 'body.memberId') })),
    ),
    handle(promises.putMyPromise, (ctx, { params, body }) => putPromise(ctx, params, body).then(toPromise)),
    handle(promises.followPromise, (ctx, { params, body }) => take(ctx, params, 'follow', { note: body.text }).then(toPromise)),
    handle(promises.followMyPromise, (ctx, { params, body }) => take(ctx, params, 'follow', { note: body.text }).then(toPromise)),
    handle(promises.closePromise, (ctx, { params, body }) => take(ctx, params, 'close', { closing: body.text }).then(toPromise)),
    handle(promises.closeMyPromise, (ctx, { params, body }) => take(ctx, params, 'close', { closing: body.text }).then(toPromise)),
    handle(rectifications.listRectifications, async (ctx, { node, query }) => ({
      items: (await list(ctx, node, 'rectification', query.year)).map(toRectification).toSorted((a, b) => a.dueOn.localeCompare(b.dueOn)),
    })),
    handle(rectifications.putRectification, async (ctx, { node, params, body }) => {
      const [stored] = (await readCases(ctx, services, isTarget(ctx, params))).map(toRectification)
      if (isRepeated(stored, body) && stored) return stored
      const { ownerId, version, ...fields } = body
      const answers = { ...fields, owner: await getMember(ctx, node, ownerId, 'body.ownerId') }
      return toRectification(await (stored ? take(ctx, params, 'change', answers, version) : open(ctx, params, answers)))
    }),
    handle(rectifications.followRectification, (ctx, { params, body }) =>
      take(ctx, params, 'follow', { note: body.text }).then(toRectification),
    ),
    handle(rectifications.finishRectification, (ctx, { params, body }) =>
      take(ctx, params, 'finish', { done: body.text }).then(toRectification),
    ),
    handle(rectifications.finishMyRectification, (ctx, { params, body }) =>
      take(ctx, params, 'finish', { done: body.text }).then(toRectification),
    ),
    handle(rectifications.verifyRectification, (ctx, { params, body }) =>
      take(ctx, params, body.accepted ? 'verify' : 'sendBack', { verdict: body.text }).then(toRectification),
    ),
  ]
}
