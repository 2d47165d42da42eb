/** Previews and applies the retirement or conversion of a township or village. */
import * as contract from '#contract/directory/directory'
import type { BodyOf } from '#contract/operation'
import { areaCodePrefix, findByCode, listCountyAreas } from '#modules/directory/areas'
import { assertTopOrganisation, lockTree, type OpenWork } from '#modules/directory/organisations'
import { type Context, DomainError, type Node, requireApproval, type Services, validationError, joinSentences } from '#platform'
import { dayOf } from '#rules'
import { lockAgencies } from '../save.ts'
import { getServedArea } from '../servedArea.ts'
import { planConversion } from './convert.ts'
import type { AreaChangePlan } from './plan.ts'
import { planRetirement } from './retire.ts'

/** @returns undefined if the change is already applied @throws DomainError INVALID */
export async function planChange(
  ctx: Context,
  services: Services,
  top: Node,
  change: contract.AreaChange,
): Promise<AreaChangePlan | undefined> {
  assertTopOrganisation(top)
  const areas = await listCountyAreas(ctx, change.areaCode)
  const area = findByCode(areas, change.areaCode)
  const areaError = (zh: string, en: string) => validationError('INVALID', 'body.change.areaCode', zh, en)
  if (area === undefined || area.code.endsWith('000000') || !area.code.startsWith(areaCodePrefix((await getServedArea(ctx)).code)))
    throw areaError('请选择服务范围内的乡镇（街道）或村（社区）。', 'Choose a township or village in the served area.')
  const request = { ctx, services, top, area, areas }
  const plan = await (change.kind === 'RETIRE' ? planRetirement(request, change.successorCode) : planConversion(request, change))
  if (plan !== undefined && area.successorCode !== null)
    throw areaError(`${area.shortName}已撤并，请重新选择。`, `${area.shortName} is retired. Choose another area.`)
  return plan
}

/** Returns a change's effects and blockers without applying it. @throws DomainError INVALID */
export async function previewAreaChange(ctx: Context, services: Services, top: Node, change: contract.AreaChange): Promise<OpenWork> {
  const plan = await planChange(ctx, services, top, change)
  return { effects: plan === undefined ? [] : [plan.summary, ...plan.effects], blockers: plan?.blockers ?? [] }
}

/** Applies a change once a second person approves. Idempotent. @throws DomainError INVALID, CHANGE_NOT_POSSIBLE, AGREEMENT_NEEDED */
export async function putAreaChange(
  ctx: Context,
  services: Services,
  top: Node,
  body: BodyOf<typeof contract.putAreaChange>,
): Promise<void> {
  const { change, ...document } = body
  await lockTree(ctx)
  await lockAgencies(ctx)
  const plan = await planChange(ctx, services, top, change)
  if (plan === undefined) return
  if (document.decidedOn > dayOf(ctx.now))
    throw validationError('INVALID', 'body.decidedOn', '批准日期不能晚于今天，请核对。', 'The decision date is in the future. Check it.')
  if (plan.blockers.length > 0) throw new DomainError('CHANGE_NOT_POSSIBLE', { sentence: joinSentences(plan.blockers) })
  await requireApproval(ctx, services, {
    operation: contract.putAreaChange,
    needs: plan.needs,
    node: top,
    about: { zh: `${document.documentNo}：${plan.summary.zh}`, en: `${document.documentNo}: ${plan.summary.en}` },
    beside: joinSentences(plan.effects),
    asked: { params: { organisationId: top.id }, body },
    matter: [change.areaCode],
  })
  await applyPlan(ctx, services, top, plan, body)
}

/** Applies a change that has been checked, and records it. */
export async function applyPlan(
  ctx: Context,
  services: Services,
  top: Node,
  plan: AreaChangePlan,
  { change, ...document }: BodyOf<typeof contract.putAreaChange>,
): Promise<void> {
  await plan.apply(document)
  ctx.happened('agencies.area.changed', top, top.id, { person: null, data: { ...change, ...document } })
  ctx.after(() => services.forget())
}
