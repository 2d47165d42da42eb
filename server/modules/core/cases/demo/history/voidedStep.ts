/** A room booking that a secretary rejected by mistake, and approved after voiding that step. */
import { voidStep } from '#contract/core/caseCorrections'
import { getCase, takeStep } from '#contract/core/cases'
import { demoId, getDemoActor } from '#modules/directory/organisations'
import { type Context, type Node, type Services, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { writeScripts } from './write.ts'

export async function seedVoidedStep(ctx: Context, services: Services, branch: Node): Promise<void> {
  const on = addDays(dayOf(ctx.now), -6)
  const answers = { purpose: '妇女手工编织培训', usedOn: addDays(on, 4) }
  await writeScripts(ctx, services, [
    { procedure: 'room-loan', at: branch, on, answers, steps: [['refuse', 0, { reason: '当天已有安排' }]] },
  ])
  const params = await ctx.get(sql<{ caseId: string }>`
    select id as case_id from cases.case where received_by = ${branch.id} and procedure = 'room-loan' and state = 'REFUSED' and opened_on = ${on}`)
  const [secretary, nextDay] = [await getDemoActor(ctx, services, branch, 'BRANCH_SECRETARY'), addDays(on, 1)]
  const { ownEntryId: entryId = '' } = await secretary.call(nextDay, getCase, params)
  const { entries } = await secretary.call(nextDay, voidStep, { ...params, entryId }, { reason: '看错了日期，当天活动室空闲' })
  await secretary.call(nextDay, takeStep, { ...params, entryId: demoId('step', entryId) }, { step: 'lend', seen: entries.length })
}
