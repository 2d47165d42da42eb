/** Transfers a whole organisation to another committee (整建制转接). The tree changes after three people have agreed in the case. */
import { type StepHooks, canTransferMembers } from '#modules/core/cases'
import { withBranchScope, listRostersInScope } from '#modules/directory/members'
import { carryOutChange, previewChange, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import { domainError, type Context, type Node, Scope, validationError } from '#platform'
import type { Answers } from '#procedures'
import { dayOf } from '#rules'
import { findChosenNode, refreshStuckDay, saveTransferRow, requireCommittee, ownerOf, textAnswer } from './row.ts'

/** The most names that a letter lists. With more members, it gives only their number. */
const maxListedNames = 200
const maxDocumentNoLength = 60

/** Returns the organisation to transfer. @throws DomainError INVALID unless it is below the sender */
export async function getMovingOrganisation(ctx: Context, sender: Node, answers: Answers): Promise<Node> {
  const moving = await findChosenNode(ctx, answers, 'moving')
  if (moving !== undefined && moving.id !== sender.id && moving.path.startsWith(sender.path) && moving.kind !== 'GROUP') return moving
  throw validationError(
    'INVALID',
    'body.answers.moving',
    `请选择${sender.name}下属的党支部、党总支或党委。`,
    `Choose an organisation below ${sender.name}.`,
  )
}

/** @throws DomainError INVALID if the answer is too long for a document number */
export function assertDocumentNo(answers: Answers): void {
  if (textAnswer(answers, 'documentNo').length > maxDocumentNoLength)
    throw validationError('INVALID', 'body.answers.documentNo', '请仅填写文号，如“镇党发〔2026〕7号”。', 'Enter only the document number.')
}

/** Returns the number and names of the members, as the letter states them. */
export async function describeRoster(ctx: Context, moving: Node): Promise<{ count: number; names?: string }> {
  const rosters = await withBranchScope(ctx, moving, (branchCtx) => listRostersInScope(branchCtx, new Scope(moving.path)))
  const roster = [...rosters.values()].flat()
  const isNamed = roster.length > 0 && roster.length <= maxListedNames
  return { count: roster.length, ...(isNamed && { names: roster.map(({ name }) => name).join('、') }) }
}

/** Runs work with the province's scope. A tree change needs a scope that covers both committees, and no user in the case has one. */
async function withProvinceScope<T>(ctx: Context, moving: Node, work: (provinceCtx: Context) => Promise<T>): Promise<T> {
  const [province = moving] = ancestorsOf(moving.path, await superiorsOf(ctx, [moving.path]))
  return withBranchScope(ctx, province, work)
}

async function buildChangeDocument(ctx: Context, answers: Answers, decidedOn: string) {
  const newParentId = (await findChosenNode(ctx, answers, 'committee'))?.id ?? ''
  const change = { kind: 'MOVE', newParentId } as const
  return { documentNo: textAnswer(answers, 'documentNo'), decidedOn, effectiveOn: dayOf(ctx.now), note: '整建制转接', change }
}

export const organisationTransferHooks: Partial<StepHooks> = {
  deadlinesChanged: refreshStuckDay,
  isOffered: (_ctx, at) => Promise.resolve(canTransferMembers(at)),
  async opens(ctx, _services, { organisation, on }, answers) {
    const moving = await getMovingOrganisation(ctx, requireCommittee(organisation), answers)
    assertDocumentNo(answers)
    const document = await buildChangeDocument(ctx, answers, on)
    const [blocker] = (await withProvinceScope(ctx, moving, (provinceCtx) => previewChange(provinceCtx, moving, document))).blockers
    if (blocker !== undefined) throw domainError('CHANGE_NOT_POSSIBLE', blocker.zh, blocker.en)
    return {}
  },
  async brings(ctx, detail, step) {
    if (step !== 'approve') return {}
    const moving = await getMovingOrganisation(ctx, await ownerOf(ctx, detail), detail.life.answers)
    return describeRoster(ctx, moving)
  },
  async moved(ctx, services, detail, added) {
    await saveTransferRow(ctx, detail)
    if (!added.some(({ step }) => step === 'accept')) return
    const moving = await getMovingOrganisation(ctx, await ownerOf(ctx, detail), detail.life.answers)
    const document = await buildChangeDocument(
      ctx,
      detail.life.answers,
      detail.rows.find(({ step }) => step === 'approve')?.on ?? detail.openedOn,
    )
    await withProvinceScope(ctx, moving, (provinceCtx) => carryOutChange(provinceCtx, moving, detail.id, document))
    ctx.after(() => services.forget())
  },
}
