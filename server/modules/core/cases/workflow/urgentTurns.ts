/** Pushes turns that cannot wait for a projection and the daily digest. */
import { randomUUID } from 'node:crypto'
import { smsContent } from '#contract/administration/smsTemplates'
import { holds, type Permission, type Role } from '#contract/roles'
import { type Context, type LocalizedText, type Notice, notifyUrgently, notifyWithSms, type RawBuilder, sql } from '#platform'
import { getAwaitedSides, getCaseState, getPendingAction, getPendingActionLabel, isSideActive } from '#procedures'
import type { CaseDetail } from '../caseDetail.ts'
import { isActiveHandler, listFollowerNotices } from './recipients.ts'
import { isBarredSql } from './barred.ts'

/** A new turn is pushed if its time limit is no longer than this. */
const maxUrgentMinutes = 60

const isGrave = ({ defined: { grave }, life }: CaseDetail): boolean =>
  grave?.answers.some((answer) => answer === life.answers[grave.by]) ?? false

/** A grave case, such as an emergency whistle (应急哨), also sends an SMS. */
const push = (ctx: Context, detail: CaseDetail, accountIds: readonly string[], notice: Omit<Notice, 'accountId'>): Promise<void> =>
  isGrave(detail)
    ? notifyWithSms(ctx, accountIds, notice, smsContent('DISPATCH', { name: '紧急事项通知' }))
    : notifyUrgently(ctx, accountIds, notice)

/** Pushes to the officers who may take the turns `t` that match the condition. */
async function pushTurns(ctx: Context, detail: CaseDetail, condition: RawBuilder<unknown>, status: LocalizedText): Promise<void> {
  const { county, id, number, defined } = detail
  const officers = await ctx.query(sql<{ nodeId: string; accountId: string; role: Role; may: Permission }>`
    select t.node_id, p.account_id, p.role, t.may from cases.turn t
    join platform.post p on p.node_id = t.node_id and ${isActiveHandler} join platform.account a on a.id = p.account_id
    where t.county = ${county} and t.case_id = ${id} and ${condition} and not ${isBarredSql()}`)
  const allowed = officers.filter(({ role, may }) => holds(role, may, true))
  for (const [nodeId, own] of Map.groupBy(allowed, (officer) => officer.nodeId))
    await push(ctx, detail, [...new Set(own.map(({ accountId }) => accountId))], {
      kind: 'cases.urgent',
      title: {
        zh: `${defined.words.zh}（尾号${number.slice(-4)}）：${status.zh}`,
        en: `${defined.words.en} (…${number.slice(-4)}): ${status.en}`,
      },
      body: { zh: '紧急事项，请立即查看。', en: 'This is urgent. Open it now.' },
      because: { zh: '您是该单位的经办人员。', en: 'You handle cases at this office.' },
      href: `/cases/${id}?of=${nodeId}`,
      once: `cases.urgent:${id}:${randomUUID()}`,
    })
}

/**
 * Pushes the urgent turns that an officer has just given to other offices.
 * @param firstNew the index of the first entry that this request added
 */
export async function pushNewTurns(ctx: Context, detail: CaseDetail, firstNew: number): Promise<void> {
  const { defined, life } = detail
  const { post } = ctx.caller
  if (post === null) return
  for (const side of getAwaitedSides(defined, life).keys()) {
    const { stands, since, limit } = getPendingAction(defined, life, side)
    if (since >= firstNew && limit?.unit === 'minutes' && limit.n <= maxUrgentMinutes)
      await pushTurns(
        ctx,
        detail,
        sql`t.done_on is null and t.side = ${side} and t.node_id <> ${post.node.id}`,
        getPendingActionLabel(defined, stands),
      )
  }
}

/** Pushes an update, a reassignment or the cancellation of a grave case to its other offices, and a release to the released unit. */
export async function pushChange(ctx: Context, before: CaseDetail, detail: CaseDetail, stepName: string): Promise<void> {
  const { defined, life } = detail
  const [step, { post }] = [defined.steps[stepName], ctx.caller]
  if (step === undefined || post === null || !isGrave(detail)) return
  const end = defined.states[getCaseState(life)]?.end
  const concernsAll = step.to === 'same' || step.again === true || (end !== undefined && end !== 'done')
  const sides = Object.keys(defined.sides).filter(
    (side) => isSideActive(defined, side, before.life) && (concernsAll || !isSideActive(defined, side, life)),
  )
  if (sides.length > 0) await pushTurns(ctx, detail, sql`t.side = any(${sides}::text[]) and t.node_id <> ${post.node.id}`, step.words)
}

/** Pushes the escalation of these sides to the offices above and to the case's followers. */
export async function pushEscalation(ctx: Context, detail: CaseDetail, sides: readonly string[]): Promise<void> {
  await pushTurns(ctx, detail, sql`t.done_on is null and t.raised and t.side = any(${sides}::text[])`, {
    zh: '下级已超时',
    en: 'overdue at a lower level',
  })
  const notices = await listFollowerNotices(ctx, { id: randomUUID(), county: detail.county, subjectId: detail.id })
  for (const { accountId, ...notice } of notices) await push(ctx, detail, [accountId], notice)
}
