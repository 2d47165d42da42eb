/** Effects of transferring a whole organisation to or from a committee outside the platform. */
import { randomUUID } from 'node:crypto'
import { canTransferMembers, type CaseDetail, type StepHooks } from '#modules/core/cases'
import { listNewlyEntered, recordAsTransferredIn, transferOut } from '#modules/directory/members'
import { carryOutChange, findNodes, lockTree, openWorkHook, selectActiveSubtreeIds } from '#modules/directory/organisations'
import { type Context, domainError, type Node, type Services, sql, validationError } from '#platform'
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

export const organisationInboundHooks: Partial<StepHooks> = {
  ...sharedHooks,
  async opens(ctx, _services, { organisation }, answers) {
    const moving = await getMovingOrganisation(ctx, requireCommittee(organisation), answers)
    await listArrivals(ctx, moving, answers)
    return distanceAnswer(moving.county, outsideAreaOf(answers))
  },
  brings: (_ctx, { county, life }, step) =>
    Promise.resolve(step === 'approve' ? { receiptBy: transferReceiptDeadline(textAnswer(life.answers, 'receivedOn'), county).day } : {}),
  async moved(ctx, _services, detail, added) {
    await saveTransferRow(ctx, detail)
    if (!added.some(({ step }) => step === 'approve')) return
    const { answers } = detail.life
    const arrivals = await listArrivals(ctx, await movingOf(ctx, detail), answers)
    await recordAsTransferredIn(ctx, arrivals, textAnswer(answers, 'receivedOn'), letterTitle + textAnswer(answers, 'letterNo'))
  },
}
