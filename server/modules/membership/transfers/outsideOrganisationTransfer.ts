/** Effects of transferring a whole organisation to or from a committee outside the platform. */
import { randomUUID } from 'node:crypto'
import { holds } from '#contract/roles'
import { canTransferMembers, type CaseDetail, type StepHooks } from '#modules/core/cases'
import { listNewlyEntered, recordAsTransferredIn, transferOut } from '#modules/directory/members'
import {
  applyCorrections,
  basicsOf,
  carryOutChange,
  findNodes,
  listSubtree,
  lockTree,
  openWorkHook,
  selectActiveSubtreeIds,
} from '#modules/directory/organisations'
import { type Context, domainError, type Node, type Services, sql, type Task, validationError } from '#platform'
import type { Answers } from '#procedures'
import { dayOf, letterValidity, transferReceiptDeadline } from '#rules'
import { distanceAnswer, outsideAreaOf } from './areaChoices.ts'
import { assertDocumentNo, describeRoster, getMovingOrganisation } from './organisationTransfer.ts'
import { assertReceiptAfterLetter } from './outbound.ts'
import { ownerOf, refreshStuckDay, requireCommittee, saveTransferRow, textAnswer } from './row.ts'

/** `statistics.changes` counts a move whose document starts with this title as 整建制转入 or 整建制转出. */
const letterTitle = '整建制转接介绍信'

const sharedHooks: Partial<StepHooks> = {
  deadlinesChanged: refreshStuckDay,
  isOffered: (_ctx, at) => Promise.resolve(canTransferMembers(at)),
}

const movingOf = async (ctx: Context, detail: CaseDetail) => getMovingOrganisation(ctx, await ownerOf(ctx, detail), detail.life.answers)

async function listDeepestFirst(ctx: Context, { path }: Node): Promise<Node[]> {
  const rows = await ctx.query(sql<{ id: string }>`${selectActiveSubtreeIds(path)}`)
  return (
    await findNodes(
      ctx,
      rows.map(({ id }) => id),
    )
  ).toSorted((one, other) => other.path.length - one.path.length)
}

/** Checks for work that would block the dissolution, such as unremitted dues. @throws DomainError CHANGE_NOT_POSSIBLE */
async function assertNoOpenWork(ctx: Context, moving: Node): Promise<void> {
  // A group is blocked by its members, who leave with the branch.
  for (const node of (await listDeepestFirst(ctx, moving)).filter(({ kind }) => kind !== 'GROUP'))
    for (const findOpenWork of ctx.hooks.all(openWorkHook)) {
      const [blocker] = (await findOpenWork(ctx, node, false)).blockers
      if (blocker !== undefined) throw domainError('CHANGE_NOT_POSSIBLE', `${node.name}：${blocker.zh}`, `${node.name}: ${blocker.en}`)
    }
}

/** Transfers everyone out, candidates and suspended members too, and ends the organisations as of today. @throws DomainError WRONG_STATE */
async function releaseOrganisation(ctx: Context, services: Services, detail: CaseDetail): Promise<void> {
  const { answers } = detail.life
  await lockTree(ctx)
  const moving = await movingOf(ctx, detail)
  const { count, names } = await describeRoster(ctx, moving)
  if (count !== answers['count'] || names !== answers['names'])
    throw domainError(
      'WRONG_STATE',
      '开具介绍信后党员名单有变动，请先“申请重开”。',
      'The roster has changed since the letter. Request a new letter first.',
    )
  const [today, addressee] = [dayOf(ctx.now), textAnswer(answers, 'addressee')]
  const move = { on: today, paper: letterTitle + detail.number, settles: true } as const
  const nodes = await listDeepestFirst(ctx, moving)
  for (const node of nodes) {
    const people = await ctx.query(sql<{ id: string }>`
      select id from members.member
      where county = ${node.county} and organisation_id = ${node.id} and left_on is null and membership <> 'TERMINATED' order by id`)
    for (const { id } of people) {
      await transferOut(ctx, services, node, id, addressee, move)
      ctx.audit({ operation: 'members.transferMember', county: node.county, subjectId: id, rows: 1 })
    }
  }
  const decidedOn = detail.rows.findLast(({ step }) => step === 'approve')?.on ?? today
  const document = { documentNo: textAnswer(answers, 'documentNo'), decidedOn, effectiveOn: today, note: `整建制转出（${move.paper}）` }
  for (const node of nodes) await carryOutChange(ctx, node, randomUUID(), { ...document, change: { kind: 'DISSOLVE' } })
  ctx.after(() => services.forget())
}

export const organisationOutboundHooks: Partial<StepHooks> = {
  ...sharedHooks,
  async opens(ctx, _services, { organisation }, answers) {
    const moving = await getMovingOrganisation(ctx, requireCommittee(organisation), answers)
    assertDocumentNo(answers)
    await assertNoOpenWork(ctx, moving)
    return distanceAnswer(moving.county, outsideAreaOf(answers))
  },
  async brings(ctx, detail, step, answers) {
    if (step === 'receipt') assertReceiptAfterLetter(detail, textAnswer(answers, 'receivedOn'))
    if (step !== 'approve') return {}
    const moving = await movingOf(ctx, detail)
    await assertNoOpenWork(ctx, moving)
    const { day } = letterValidity({ issuedOn: dayOf(ctx.now), from: moving.county, to: outsideAreaOf(detail.life.answers) })
    return { ...(await describeRoster(ctx, moving)), validUntil: day }
  },
  async moved(ctx, services, detail, added) {
    await saveTransferRow(ctx, detail)
    if (added.some(({ step }) => step === 'receipt')) await releaseOrganisation(ctx, services, detail)
  },
}

/** Lists the members who came with the letter. @throws DomainError INVALID unless they are as many as the letter says */
async function listArrivals(ctx: Context, moving: Node, answers: Answers): ReturnType<typeof listNewlyEntered> {
  const arrivals = await listNewlyEntered(ctx, moving, textAnswer(answers, 'issuedOn'), textAnswer(answers, 'receivedOn'))
  if (arrivals.length > 0 && arrivals.length === answers['count']) return arrivals
  throw validationError(
    'INVALID',
    'body.answers.count',
    `介绍信开具后，${moving.name}新录入且未办理转入的党员有${arrivals.length}名。请先导入完整名册，并核对人数和日期。`,
    `${moving.name} has ${arrivals.length} members entered since the letter and not yet transferred in. Import the whole roster, and check the number and dates.`,
  )
}

/** An arrival removes the organisation from earlier years, so it must have no past here. @throws DomainError INVALID */
async function assertNoEarlierMembers(ctx: Context, moving: Node, answers: Answers): Promise<void> {
  const earlier = await ctx.find(sql`
    select from organisations.organisation o join members.change c on c.county = o.county and c.organisation_id = o.id
    where o.id in (${selectActiveSubtreeIds(moving.path)}) and c.gain = 1
      and (o.arrived_on is not null or (c.recorded_at at time zone 'Asia/Shanghai')::date < ${textAnswer(answers, 'issuedOn')}) limit 1`)
  if (earlier === undefined) return
  throw validationError(
    'INVALID',
    'body.answers.moving',
    `${moving.name}此前已有党员在册。请选择新补录的党组织；个别党员请用“登记外地转入”。`,
    `${moving.name} already had members here. Select the newly entered organisation, or transfer the members one by one.`,
  )
}

export const organisationInboundHooks: Partial<StepHooks> = {
  ...sharedHooks,
  async opens(ctx, _services, { organisation }, answers) {
    const moving = await getMovingOrganisation(ctx, requireCommittee(organisation), answers)
    await listArrivals(ctx, moving, answers)
    await assertNoEarlierMembers(ctx, moving, answers)
    return distanceAnswer(moving.county, outsideAreaOf(answers))
  },
  brings: (_ctx, { county, life }, step) =>
    Promise.resolve(step === 'approve' ? { receiptBy: transferReceiptDeadline(textAnswer(life.answers, 'receivedOn'), county).day } : {}),
  async moved(ctx, _services, detail, added) {
    await saveTransferRow(ctx, detail)
    if (!added.some(({ step }) => step === 'approve')) return
    const { answers } = detail.life
    await lockTree(ctx)
    const [moving, arrivedOn] = [await movingOf(ctx, detail), textAnswer(answers, 'receivedOn')]
    const arrivals = await listArrivals(ctx, moving, answers)
    await assertNoEarlierMembers(ctx, moving, answers)
    const corrections = (await listSubtree(ctx, moving.path)).map((before) => ({ before, after: basicsOf(before), arrivedOn }))
    await applyCorrections(ctx, corrections)
    await recordAsTransferredIn(ctx, arrivals, arrivedOn, letterTitle + textAnswer(answers, 'letterNo'))
  },
}

/** No import can be undone after this many days. */
const undoTaskDays = 30

/** Returns a task for each organisation that is still stored although its transfer to this committee was refused or withdrawn. */
export async function undoArrivalTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx
  if (!holds(post.role, 'decide:case', true) || !canTransferMembers(post.node)) return []
  const rows = await ctx.query(sql<{ id: string; name: string; since: string }>`
    select o.id, o.short_name as name, max(k.closed_on) as since
    from cases.case k join organisations.organisation o on o.id = k.about_id and o.dissolved_on is null and o.arrived_on is null
    where k.received_by = ${post.node.id} and k.procedure = 'transfer-whole-in'
    group by o.id having every(k.closed_on is not null) and max(k.closed_on) >= platform.today() - ${undoTaskDays}::int`)
  return rows.map(({ id, name, since }) => ({
    key: `transfers undo ${post.id} ${id}`,
    kind: 'transfers.undoArrival',
    title: { zh: `${name}未转入，导入待撤销`, en: `${name} was not transferred in: undo its imports` },
    note: {
      zh: '该组织及其党员仍计入统计。请上传人依次撤销党费、党员名册、党组织的导入，或重新登记介绍信。',
      en: 'It and its members still count in the statistics. The uploader must undo the dues, roster and organisation imports in that order, or register the letter again.',
    },
    act: { zh: '查看导入记录', en: 'View imports' },
    href: '/console/imports',
    postId: post.id,
    since,
    due: null,
  }))
}
