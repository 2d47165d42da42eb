/** Transfers a whole organisation to another committee (整建制转接). The tree changes after three people have agreed in the case. */
import { type StepHooks, transfersMembers } from '#modules/core/cases'
import { atBranch, rostersWithin } from '#modules/directory/members'
import { carryOutChange, previewChange, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import { domainError, type Context, type Node, Scope, validationError } from '#platform'
import type { Answers } from '#procedures'
import { dayOf } from '#rules'
import { chosenOf, keepRow, mustBeCommittee, ownerOf, textOf } from './row.ts'

/** The most names that a letter lists. With more members, it gives only their number. */
const mostNamed = 200
const longestNumber = 60

/** Returns the organisation to transfer. @throws DomainError INVALID unless it is below the sender */
async function movingOf(ctx: Context, sender: Node, answers: Answers): Promise<Node> {
  const moving = await chosenOf(ctx, answers, 'moving')
  if (moving !== undefined && moving.id !== sender.id && moving.path.startsWith(sender.path) && moving.kind !== 'GROUP') return moving
  throw validationError(
    'INVALID',
    'body.answers.moving',
    `请选择${sender.name}下属的党支部、党总支或党委。`,
    `Choose an organisation below ${sender.name}.`,
  )
}

/** Runs work with the province's scope. A tree change needs a scope that covers both committees, and no user in the case has one. */
async function aboveBoth<T>(ctx: Context, moving: Node, work: (above: Context) => Promise<T>): Promise<T> {
  const [province = moving] = ancestorsOf(moving.path, await superiorsOf(ctx, [moving.path]))
  return atBranch(ctx, province, work)
}

async function documentOf(ctx: Context, answers: Answers, decidedOn: string) {
  const newParentId = (await chosenOf(ctx, answers, 'committee'))?.id ?? ''
  const change = { kind: 'MOVE', newParentId } as const
  return { documentNo: textOf(answers, 'documentNo'), decidedOn, effectiveOn: dayOf(ctx.now), note: '整建制转接', change }
}

export const ofWhole: Partial<StepHooks> = {
  isOffered: (_ctx, at) => Promise.resolve(transfersMembers(at)),
  async opens(ctx, _services, { organisation, on }, said) {
    const moving = await movingOf(ctx, mustBeCommittee(organisation), said)
    if (textOf(said, 'documentNo').length > longestNumber)
      throw validationError(
        'INVALID',
        'body.answers.documentNo',
        '只写文号，如“金党发〔2026〕7号”。',
        'Give the number of the document alone.',
      )
    const document = await documentOf(ctx, said, on)
    const [blocker] = (await aboveBoth(ctx, moving, (above) => previewChange(above, moving, document))).blockers
    if (blocker !== undefined) throw domainError('CHANGE_NOT_POSSIBLE', blocker.zh, blocker.en)
    return {}
  },
  async brings(ctx, whole, step) {
    if (step !== 'approve') return {}
    const moving = await movingOf(ctx, await ownerOf(ctx, whole), whole.life.answers)
    const rosters = await atBranch(ctx, moving, (there) => rostersWithin(there, new Scope(moving.path)))
    const roster = [...rosters.values()].flat()
    const isNamed = roster.length > 0 && roster.length <= mostNamed
    return { count: roster.length, ...(isNamed && { names: roster.map(({ name }) => name).join('、') }) }
  },
  async moved(ctx, services, whole, added) {
    await keepRow(ctx, whole)
    if (!added.some(({ step }) => step === 'accept')) return
    const moving = await movingOf(ctx, await ownerOf(ctx, whole), whole.life.answers)
    const document = await documentOf(ctx, whole.life.answers, whole.rows.find(({ step }) => step === 'approve')?.on ?? whole.openedOn)
    await aboveBoth(ctx, moving, (above) => carryOutChange(above, moving, whole.id, document))
    ctx.after(() => services.forget())
  },
}
