/** Demo history: two resettlement villages merge and become a community. Both are invented, so that no real place appears as abolished. */
import type { AreaChange } from '#contract/directory/directory'
import { demoId, findNode, getDemoActor } from '#modules/directory/organisations'
import type { Context, Services } from '#platform'
import { addDays, dayOf } from '#rules'
import { applyPlan, planChange } from '../areaChanges/change.ts'
import { putArea } from '../editAreas.ts'

/** In 金平县大寨乡, which no tour uses. */
const kept = { areaCode: '532530208291', name: '和顺新村村委会' }
const retired = { areaCode: '532530208292', name: '安和新村村委会' }
const changes: AreaChange[] = [
  { kind: 'RETIRE', areaCode: retired.areaCode, successorCode: kept.areaCode },
  { kind: 'CONVERT', areaCode: kept.areaCode, name: '和顺社区居委会', newCode: '532530208091' },
]

export async function seedAreaChanges(ctx: Context, services: Services): Promise<void> {
  const top = await findNode(ctx, demoId('committee', '530000000000'))
  if (top === undefined) throw new Error('the demo has no provincial committee')
  const decidedOn = addDays(dayOf(ctx.now), -12)
  const document = { documentNo: `演示〔${decidedOn.slice(0, 4)}〕1号`, decidedOn }
  const admin = await getDemoActor(ctx, services, top, 'ORG_DEPARTMENT')
  await admin.run(ctx.now, async (asAdmin) => {
    for (const village of [kept, retired]) await putArea(asAdmin, services, top, { ...village, isNew: true })
    for (const change of changes) {
      const plan = await planChange(asAdmin, services, top, change)
      if (plan !== undefined) await applyPlan(asAdmin, services, top, plan, { ...document, change })
    }
  })
}
