/** Batches: one motion for several people, and the steps that a meeting takes for all of them. */
import { openCase, takeStep } from '#contract/core/cases'
import type * as contract from '#contract/intranet/batches'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { type CaseDetail, readOfficeCase } from '#modules/core/cases'
import { isOwnOrKinFile, logCadreListAccess, officeColumns } from '#modules/intranet/cadres'
import {
  type Call,
  checkIdempotency,
  type Context,
  domainError,
  DomainError,
  hashOf,
  inLanguage,
  insert,
  listPage,
  newestFirst,
  type Node,
  type Services,
  sql,
  uuidFromHash,
  validationError,
} from '#platform'
import { type Answers, getCaseState, isChosen } from '#procedures'
import { checkMoves } from '#rules/appointment'
import { loadPlannedStaffing, lockPositions, readMoves } from './establishment.ts'
import { textOf } from './staffing.ts'

const stepByState: Readonly<Record<string, contract.BatchStep>> = {
  INSPECTED: 'decide',
  PROPOSED: 'decide',
  DECIDED: 'publish',
  READY: 'issue',
  NOTICED: 'issue',
}

/**
 * Names the person in an error from their case.
 * @param pathOf gives the path in the batch's request of a field of the case's form
 */
function withName(error: unknown, name: string, pathOf: (key: string) => string): unknown {
  if (!(error instanceof DomainError)) return error
  const [field] = error.fields
  const [zh = '', en = ''] = (['zh', 'en'] as const).map((language) =>
    field ? inLanguage(field.message, language) : error.sentence[language],
  )
  const named = [zh.startsWith(name) ? zh : `${name}：${zh}`, `${name}: ${en}`] as const
  if (field !== undefined) return validationError(error.code, pathOf(field.path.replace(/^body\.answers\./, '')), ...named)
  return new DomainError(error.code, { status: error.status, sentence: { zh: named[0], en: named[1] } })
}

/**
 * Opens a case for each move, or for none. Unlike a single motion, a batch must leave no position overfilled.
 * @throws DomainError INVALID naming the move, OWN_FILE, ID_TAKEN
 */
export async function putBatch(ctx: Context, services: Services, { node, params, body }: Call<typeof contract.putBatch>): Promise<void> {
  const { batchId } = params
  await lockPositions(ctx, node)
  const requestHash = hashOf(body)
  const before = await ctx.find(
    sql<{
      nodeId: string
      requestHash: Buffer
    }>`select node_id, request_hash from appointments.batch where county = ${node.county} and id = ${batchId}`,
  )
  if (checkIdempotency(before, { nodeId: node.id }, { requestHash }) !== undefined) return
  const staffing = await loadPlannedStaffing(ctx, node, body.plannedOn)
  const moves = await readMoves(ctx, services, node, staffing, body.moves)
  const blocker = checkMoves(staffing.seats, staffing.holders, moves, staffing.when).findLast(({ weight }) => weight === 'BARS')
  if (blocker !== undefined)
    throw validationError(
      'INVALID',
      `body.moves.${moves.findIndex(({ holderId }) => holderId === blocker.holderId)}.positionId`,
      `${blocker.sentence.zh}。请另选人选或职位${blocker.kind === 'FULL' ? '，或在本批次中免去现任人员' : ''}。`,
      `${blocker.sentence.en}. Select another person or position${blocker.kind === 'FULL' ? ', or remove a holder in this batch' : ''}.`,
    )
  await ctx.query(
    insert('appointments.batch', { ...officeColumns(node), id: batchId, title: body.title, requestHash, byName: ctx.account.name }),
  )
  const items = body.moves.map((move, seq) => ({
    ...move,
    keeps: move.keeps && move.positionId !== null,
    seq,
    caseId: uuidFromHash(hashOf([batchId, move.cadreId])),
  }))
  const rows = items.map(({ grounds: _grounds, exception: _exception, ...item }) => ({
    ...item,
    county: node.county,
    path: node.path,
    batchId,
  }))
  await ctx.query(insert('appointments.batch_item', rows))
  for (const { seq, caseId, cadreId, positionId, leavesPositionId, keeps, grounds, exception } of items) {
    const entryOf = (all: readonly { id: string; name: string }[], entryId: string) => ({
      entryId,
      name: all.find(({ id }) => id === entryId)?.name ?? '',
      organisationId: node.id,
    })
    const candidate = entryOf(staffing.holders, cadreId)
    const position = [positionId ?? leavesPositionId].flatMap((id) => (id ? entryOf(staffing.seats, id) : []))[0]
    const answers = {
      candidate,
      grounds,
      ...(body.plannedOn && { plannedOn: body.plannedOn }),
      ...(position && { position }),
      ...(positionId !== null && { keeps, ...(exception && { exception }) }),
    }
    const procedure = positionId === null ? 'cadre-removal' : 'cadre-appointment'
    await services
      .perform(ctx, openCase, ctx.caller, { params: { organisationId: node.id, caseId }, body: { procedure, version: 1, answers } })
      .catch((error: unknown) => {
        throw withName(error, candidate.name, (key) => `body.moves.${seq}.${{ candidate: 'cadreId', position: 'positionId' }[key] ?? key}`)
      })
  }
  ctx.happened('appointments.batch.opened', node, batchId)
}

export const listBatches = (
  ctx: Context,
  office: Node,
  query: QueryOf<typeof contract.listBatches>,
): Promise<ReturnsOf<typeof contract.listBatches>> =>
  listPage(ctx, query, {
    columns: sql`b.id, b.title, b.created_at, b.by_name, i.appointments, i.removals`,
    from: sql`appointments.batch b, lateral (
      select count(position_id)::int as appointments, (count(*) - count(position_id))::int as removals
      from appointments.batch_item where county = b.county and batch_id = b.id) i`,
    where: sql`b.node_id = ${office.id}`,
    search: { texts: [sql`b.title`] },
    order: newestFirst(sql`b.created_at`, sql`b.id`),
    sorts: { title: ['text', sql`b.title`], byName: ['text', sql`b.by_name`], createdAt: ['moment', sql`b.created_at`] },
  })

export interface BatchCase extends contract.BatchItem {
  cadreId: string
  detail: CaseDetail
}

/**
 * Loads a batch with the cases that the caller may read. The caller logs the access.
 * @throws DomainError NOT_FOUND
 */
export async function loadBatch(ctx: Context, services: Services, office: Node, batchId: string, lock = false) {
  const { title } = await ctx.get(
    sql<{
      title: string
    }>`select title from appointments.batch where county = ${office.county} and id = ${batchId} and node_id = ${office.id}`,
  )
  const rows = await ctx.query(sql<{ caseId: string; cadreId: string; name: string; isOwnOrKin: boolean }>`
    select i.case_id, i.cadre_id, f.name, ${isOwnOrKinFile(ctx)} as is_own_or_kin
    from appointments.batch_item i join cadres.file f on f.county = i.county and f.id = i.cadre_id
    where i.county = ${office.county} and i.batch_id = ${batchId} order by i.seq`)
  const cases: BatchCase[] = []
  for (const { isOwnOrKin: _isOwnOrKin, ...row } of rows.filter(({ isOwnOrKin }) => !isOwnOrKin)) {
    const { whole: detail } = await readOfficeCase(ctx, services, office, row.caseId, lock)
    const { answers } = detail.life
    const state = getCaseState(detail.life)
    const { words = { zh: '', en: '' }, end } = detail.defined.states[state] ?? {}
    cases.push({
      ...row,
      detail,
      toHold: detail.procedure === 'cadre-removal' ? '' : ([answers['position']].find(isChosen)?.name ?? ''),
      toLeave: textOf(answers['leaves']),
      state: { zh: words.zh, en: words.en },
      isOpen: end === undefined,
      awaits: stepByState[state] ?? null,
      document: textOf(answers['document']) || null,
    })
  }
  return { title, cases, withheld: rows.length - cases.length }
}

export async function getBatch(
  ctx: Context,
  services: Services,
  office: Node,
  batchId: string,
): Promise<ReturnsOf<typeof contract.getBatch>> {
  const { cases, ...batch } = await loadBatch(ctx, services, office, batchId)
  const items = cases.map(({ detail: _detail, cadreId: _cadreId, ...item }) => item)
  return { ...batch, items, watermark: await logCadreListAccess(ctx, office, 'APPOINTMENT', ['CAREER'], null) }
}

/** The shared answers of a batch's notice include those that only an appointment has. */
const pickRemovalAnswers = (answers: Answers): Answers =>
  Object.fromEntries(Object.entries(answers).filter(([key]) => ['document', 'effectiveOn', 'issuedOn', 'grade'].includes(key)))

/**
 * Takes a step in each named case, or in none. Repeating the request changes nothing.
 * @throws DomainError the error of the first case that refuses, with the person's name
 */
export async function takeBatchStep(
  ctx: Context,
  services: Services,
  { node, params, body }: Call<typeof contract.takeBatchStep>,
): Promise<void> {
  const { cases } = await loadBatch(ctx, services, node, params.batchId, true)
  const entryIdOf = (caseId: string) => uuidFromHash(hashOf([params.stepId, caseId]))
  const steps = body.items.flatMap(({ caseId, answers }, n) => {
    const found = cases.find((each) => each.caseId === caseId)
    if (found === undefined || body.items.findIndex((item) => item.caseId === caseId) !== n)
      throw validationError(
        'INVALID',
        `body.items.${n}.caseId`,
        '该人员不在本批次中或重复，请刷新页面。',
        'This person is not in the batch, or is listed twice. Reload the page.',
      )
    if (found.detail.rows.some(({ id }) => id === entryIdOf(caseId))) return []
    if (found.awaits !== body.step)
      throw domainError(
        'WRONG_STATE',
        `${found.name}当前为“${found.state.zh}”，不能办理此步骤。`,
        `${found.name} is “${found.state.en}”, so this step cannot be taken.`,
      )
    return [{ ...found, own: answers, n }]
  })
  if (body.step === 'issue')
    await ctx.query(
      sql`update appointments.batch_item set stage = 'ISSUING' where county = ${node.county} and case_id = any(${steps.map(({ caseId }) => caseId)}::uuid[])`,
    )
  for (const { caseId, name, detail, own, n } of steps) {
    const isRemoval = detail.procedure === 'cadre-removal'
    const step = body.step === 'issue' ? (isRemoval ? 'remove' : 'takeOffice') : body.step
    const all = { ...body.answers, ...own }
    const answers = step === 'remove' ? pickRemovalAnswers(all) : step === 'takeOffice' ? { elected: false, ...all } : all
    const input = {
      params: { organisationId: node.id, caseId, entryId: entryIdOf(caseId) },
      body: { step, answers, seen: detail.rows.length, strict: body.strict },
    }
    await services.perform(ctx, takeStep, ctx.caller, input).catch((error: unknown) => {
      throw withName(error, name, (key) => (key in own ? `body.items.${n}.answers.${key}` : `body.answers.${key}`))
    })
  }
}
