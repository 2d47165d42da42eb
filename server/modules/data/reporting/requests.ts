/**
 * Requests for the columns that the platform cannot compute. A request is an `info-request` case and a reply an `info-answer` case, so
 * approval, tasks, objections and expiry work as for any other; this file keeps the figures, so that they can be added up.
 */
import { randomUUID } from 'node:crypto'
import { cut } from '#contract/characters'
import { openCase } from '#contract/core/cases'
import type { MonthRange, UnitDimension } from '#contract/data/question'
import type {
  FigureRequest,
  FormColumn,
  getOwnReply,
  getReplies as repliesOperation,
  putOwnReply,
  putRequest as putOperation,
} from '#contract/data/reporting'
import { formatPeriod } from '#contract/data/figures'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { isAddressed, listAddressees } from '#modules/core/cases'
import { createInterpreter, resolvePeriod } from '#modules/data/analytics'
import { findPlaces, placeName } from '#modules/directory/agencies'
import {
  assertUnchanged,
  checkIdempotency,
  type Context,
  domainError,
  DomainError,
  hashOf,
  insert,
  type Node,
  type RawBuilder,
  type Services,
  sql,
  validationError,
  versionOf,
} from '#platform'
import { findProcedure } from '#procedures/definitions'
import { addDays, dayOf } from '#rules'
import { getForm } from './forms.ts'
import { listComputable } from './proposeColumns.ts'

/** Late replies are accepted for this long. */
const graceDays = 14

export interface StoredRequest {
  id: string
  formId: string
  nodeId: string
  title: string
  requesterName: string
  level: UnitDimension
  columns: FormColumn[]
  period: MonthRange
  dueOn: string
  /** The state of its case; null if row-level security hides the case, as it does from a unit before approval and after the end. */
  state: string | null
}

const selectRequests = (which: RawBuilder<unknown>) => sql<StoredRequest>`
  select r.id, r.form_id, f.node_id, f.title, ${placeName(sql`f.node_id`)} as requester_name, r.level, r.columns, r.period, r.due_on,
    (select k.state from cases.case k where k.id = r.id) as state
  from reporting.request r join reporting.form f on f.id = r.form_id where ${which} order by r.created_at desc, r.id limit 200`

const headingsOf = (columns: readonly FormColumn[], kind: FormColumn['kind']) =>
  columns.flatMap((each) => (each.kind === kind ? [each.heading] : []))

/** The answers of an `info-request` that choose the units. */
const addressOf = (level: UnitDimension) => ({ level: level === 'unit' ? 'DIRECT' : level.toUpperCase() })

/** The text of the case, which is also its name in a submission. */
const describeRequest = (period: MonthRange, asked: readonly string[]) => cut(`${formatPeriod(period, 'zh')}：${asked.join('；')}`, 200)

function serialize({ id, formId, title, requesterName, period, dueOn, state, columns }: StoredRequest): FigureRequest {
  const words = findProcedure('info-request')?.states[state ?? '']?.words ?? { zh: '未下发或已停报', en: 'Not open' }
  const [asked, computed] = [headingsOf(columns, 'ASKED'), headingsOf(columns, 'METRIC')]
  return { id, formId, title, requesterName, period, dueOn, state: words, acceptsReplies: state === 'ASKED', asked, computed }
}

export const listRequests = async (ctx: Context, node: Node): Promise<FigureRequest[]> =>
  (await ctx.query(selectRequests(sql`f.node_id = ${node.id}`))).map(serialize)

/** @throws DomainError NOT_FOUND */
export const getOwnRequest = (ctx: Context, node: Node, id: string): Promise<StoredRequest> =>
  ctx.get(selectRequests(sql`f.node_id = ${node.id} and r.id = ${id}`))

/** Opens a case for the caller at `node`. Errors in its answers are reported under the fields that they came from. */
async function openCaseAt(
  ctx: Context,
  services: Services,
  node: Node,
  input: { caseId: string; procedure: string; answers: object },
): Promise<void> {
  const { caseId, procedure, answers } = input
  const fieldOf: Record<string, string> = { firstOn: 'dueOn', until: 'dueOn', why: 'purpose', minutes: 'minutes' }
  try {
    await services.perform(ctx, openCase, ctx.caller, {
      params: { organisationId: node.id, caseId },
      body: { procedure, version: findProcedure(procedure)?.version, answers },
    })
  } catch (error) {
    if (!(error instanceof DomainError) || error.fields.length === 0) throw error
    const fields = error.fields.map((field) => ({ ...field, path: `body.${fieldOf[field.path.split('.').at(-1) ?? ''] ?? 'formId'}` }))
    throw new DomainError(error.code, { status: error.status, sentence: error.sentence, fields })
  }
}

/** @throws DomainError NOT_FOUND, INVALID, ID_TAKEN; WRONG_STATE if there is nothing to ask, or a column can be computed */
export async function putRequest(
  ctx: Context,
  services: Services,
  node: Node,
  id: string,
  input: BodyOf<typeof putOperation>,
): Promise<FigureRequest> {
  const { formId, period, dueOn, purpose, minutes } = input
  const { level, columns } = await getForm(ctx, node, formId)
  const contentHash = hashOf(input)
  const before = await ctx.find(
    sql<{ formId: string; contentHash: Buffer }>`select form_id, content_hash from reporting.request where id = ${id}`,
  )
  if (checkIdempotency(before, { formId }, { contentHash }) !== undefined) return serialize(await getOwnRequest(ctx, node, id))
  resolvePeriod(period, dayOf(ctx.now), 'body.period')
  const asked = headingsOf(columns, 'ASKED')
  if (asked.length === 0)
    throw domainError(
      'WRONG_STATE',
      '该报表各列均可由平台自动填写，无需下级填报。请直接生成报表。',
      'The platform can fill every column, so nothing needs to be asked. Fill the form instead.',
    )
  const known = listComputable(columns, await createInterpreter(ctx, node))
  if (known.length > 0)
    throw domainError(
      'WRONG_STATE',
      `“${known.join('、')}”平台已有数据，不得要求下级填报。请把该列改为平台指标。`,
      `The platform already has “${known.join(', ')}”, so it cannot be requested. Bind the column to its metric.`,
    )
  const answers = {
    rest: describeRequest(period, asked),
    why: purpose,
    ...addressOf(level),
    every: 'ONCE',
    firstOn: dueOn,
    until: addDays(dueOn, graceDays),
    minutes,
  }
  await openCaseAt(ctx, services, node, { caseId: id, procedure: 'info-request', answers })
  await ctx.query(insert('reporting.request', { id, formId, level, columns, period, dueOn, contentHash, createdAt: ctx.now }))
  return serialize(await getOwnRequest(ctx, node, id))
}

/** Rates and averages cannot be added up. */
const isRate = (heading: string) => /率|占比|比例|比重|平均|[人户月日]均|[%％]|\b(rate|share|average)\b/i.test(heading)

/** Lists every addressed unit with its figures, and units that replied before they were dissolved or moved. */
export async function getReplies(ctx: Context, node: Node, request: StoredRequest): Promise<ReturnsOf<typeof repliesOperation>> {
  const replies = await ctx.query(sql<{ id: string; name: string; values: number[] }>`
    select node_id as id, ${placeName(sql`node_id`)} as name, to_json(figures) as values from reporting.reply where request_id = ${request.id}`)
  const addressees = await listAddressees(ctx, node, addressOf(request.level))
  const items = new Map<string, { id: string; name: string; values: number[] | null }>([
    ...addressees.map(({ id, name }) => [id, { id, name, values: null }] as const),
    ...replies.map((reply) => [reply.id, reply] as const),
  ])
  // Hundredths are added as integers, so that the sum has no rounding error.
  const sumOf = (column: number) => replies.reduce((sum, { values }) => sum + Math.round((values[column] ?? 0) * 100), 0) / 100
  return {
    request: serialize(request),
    items: [...items.values()],
    totals:
      replies.length === 0 ? null : headingsOf(request.columns, 'ASKED').map((heading, column) => (isRate(heading) ? null : sumOf(column))),
  }
}

/** @throws DomainError NOT_FOUND unless the request is addressed to this unit */
async function getAddressedRequest(ctx: Context, unit: Node, id: string): Promise<StoredRequest> {
  const request = await ctx.get(selectRequests(sql`r.id = ${id}`))
  const [requester] = await findPlaces(ctx, [request.nodeId])
  if (requester === undefined || !(await isAddressed(ctx, requester, addressOf(request.level), unit.id))) throw new DomainError('NOT_FOUND')
  return request
}

const findFigures = async (ctx: Context, unit: Node, id: string) =>
  (
    await ctx.find(
      sql<{ values: number[] }>`select to_json(figures) as values from reporting.reply where request_id = ${id} and node_id = ${unit.id}`,
    )
  )?.values ?? null

export async function getReply(ctx: Context, unit: Node, id: string): Promise<ReturnsOf<typeof getOwnReply>> {
  const request = serialize(await getAddressedRequest(ctx, unit, id))
  const values = await findFigures(ctx, unit, id)
  return { request, values, version: versionOf(values) }
}

/** Submits or corrects a unit's figures. @throws DomainError NOT_FOUND, INVALID, WRONG_STATE, STALE_VERSION */
export async function putReply(
  ctx: Context,
  services: Services,
  unit: Node,
  id: string,
  { values, version }: BodyOf<typeof putOwnReply>,
): Promise<void> {
  const request = await getAddressedRequest(ctx, unit, id)
  if ((await findFigures(ctx, unit, id))?.join() === values.join()) return
  const { asked, acceptsReplies } = serialize(request)
  if (!acceptsReplies)
    throw domainError('WRONG_STATE', '该任务尚未下发或已停报，无需填报。', 'This request has not been issued, or has ended.')
  if (values.length !== asked.length)
    throw validationError('INVALID', 'body.values', `请填写全部 ${asked.length} 项。`, `Enter all ${asked.length} figures.`)
  await assertUnchanged(ctx, { key: `reply ${id} ${unit.id}`, version, read: () => findFigures(ctx, unit, id), next: values })
  const answers = {
    request: { entryId: id, name: describeRequest(request.period, asked), organisationId: request.nodeId },
    text: cut(asked.map((heading, n) => `${heading}：${values[n]}`).join('；'), 500),
  }
  await openCaseAt(ctx, services, unit, { caseId: randomUUID(), procedure: 'info-answer', answers })
  await ctx.query(sql`
    insert into reporting.reply values (${id}, ${unit.id}, ${values}::numeric[]) on conflict (request_id, node_id) do update set figures = excluded.figures`)
}

/** Sends a unit's task to the page with the asked columns, instead of the form for free text. */
export async function findReplyLink(ctx: Context, requestId: string, unitId: string): Promise<string | undefined> {
  const request = await ctx.find(sql`select from reporting.request where id = ${requestId}`)
  return request === undefined ? undefined : `/figure-requests/${unitId}/${requestId}`
}
