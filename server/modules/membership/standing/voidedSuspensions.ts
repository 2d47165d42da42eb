/** Voids the approval of a suspension of voting rights. It has no ledger entry, so only the readers of its case learn of it. */
import { type CaseDetail, readCaseDetail, type StepHooks } from '#modules/core/cases'
import {
  listLedgerEntries,
  type RemainingPeriods,
  removeRightsSuspension,
  type VoidedSuspension,
  type VotelessPeriod,
} from '#modules/directory/members'
import { addJob, type Context, findAccountsBySubject, type Job, type LocalizedText, notifyAll, type Services, sql } from '#platform'
import { addDays, formatDayWithYear } from '#rules'
import { memberIn } from './checks.ts'

const jobName = 'standing.removeSuspension'

const periodOf = ({ county, life: { answers } }: CaseDetail): VotelessPeriod => ({
  county,
  from: String(answers['on']),
  until: String(answers['until']),
})

function formatPeriod(detail: CaseDetail): LocalizedText {
  const period = periodOf(detail)
  const [from, until] = [formatDayWithYear(period.from), formatDayWithYear(period.until)]
  return { zh: `${from.zh}至${until.zh}`, en: `from ${from.en} to ${until.en}` }
}

const approvedAt = ({ rows }: CaseDetail): string => {
  const { at, on = '' } = rows.find(({ step }) => step === 'approve') ?? {}
  return at ?? on
}

/** Finds the days on which a new full member waited for the approval that this admission case gave. */
async function findDaysBeforeApproval(ctx: Context, { county, rows }: CaseDetail, memberId: string): Promise<VotelessPeriod | undefined> {
  const approvedOn = rows.find(({ step }) => step === 'makeFull')?.answers['settledOn']
  if (typeof approvedOn !== 'string') return undefined
  const entry = (await listLedgerEntries(ctx, [county], memberId)).findLast(({ kind }) => kind === 'MADE_FULL')
  return entry !== undefined && entry.on < approvedOn ? { county, from: entry.on, until: addDays(approvedOn, -1) } : undefined
}

/** Reads the periods from the member's cases, because `members.rest` keeps only what later decisions have left of them. */
async function loadRemainingPeriods(ctx: Context, services: Services, memberId: string): Promise<RemainingPeriods> {
  const keys = await ctx.query(sql<{ county: string; id: string }>`
    select distinct k.county, k.id, k.number from cases.concerned c join cases.case k on k.county = c.county and k.id = c.case_id
    where c.member_id = ${memberId}
      and ((k.procedure = 'admission' and c.field = 'candidate') or (k.procedure = 'standing' and k.state = 'APPROVED'))
    order by k.number`)
  const beforeApproval: VotelessPeriod[] = []
  const suspensions: CaseDetail[] = []
  for (const { county, id } of keys) {
    const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`)
    if (detail.life.answers['what'] === 'RIGHTS_REST') suspensions.push(detail)
    const waited = await findDaysBeforeApproval(ctx, detail, memberId)
    if (waited !== undefined) beforeApproval.push(waited)
  }
  return { beforeApproval, suspensions: suspensions.toSorted((a, b) => approvedAt(a).localeCompare(approvedAt(b))).map(periodOf) }
}

export const removeSuspensionJob = (services: Services): Job => ({
  name: jobName,
  async work(ctx, payload) {
    const voided = payload as VoidedSuspension
    await removeRightsSuspension(ctx, voided, () => loadRemainingPeriods(ctx, services, voided.memberId))
  },
})

/** The member is no side of the case and cannot open it, so its own notifications do not reach them. */
async function notifyMember(ctx: Context, detail: CaseDetail): Promise<void> {
  const [{ memberId }, days] = [memberIn(detail.life.answers), formatPeriod(detail)]
  await notifyAll(ctx, [...(await findAccountsBySubject(ctx, [memberId])).values()], {
    kind: 'members.corrected',
    title: { zh: '您的一项变动记录已撤销', en: 'A change in your record was voided' },
    body: {
      zh: `${days.zh}中止表决权的记录录入有误，已撤销，原批复作废。`,
      en: `The suspension of your vote ${days.en} was entered by mistake. It is voided, with its approval.`,
    },
    because: { zh: '涉及您的个人信息。', en: 'This concerns your record.' },
    href: '/me',
    once: `members.corrected:${detail.rows.at(-1)?.id}`,
  })
}

/** The procedure's `voiding` allows no other step, and no other kind of change. */
export const voidedSuspensionHooks: Partial<StepHooks> = {
  describeVoiding({ before }) {
    const [{ name }, days] = [memberIn(before.life.answers), formatPeriod(before)]
    return [
      {
        zh: `${name}${days.zh}的表决权不再因本件中止，其他中止决定仍然有效。本人将收到通知。`,
        en: `This case no longer suspends the vote of ${name} ${days.en}. Other suspensions stay in force. The member is notified.`,
      },
      {
        zh: '未确认的会议重新计算有表决权人数。已确认的会议不变，请核对其间的表决结果。',
        en: 'Unconfirmed meetings count their voters again. Confirmed ones stay as they are, so check their votes in this period.',
      },
      {
        zh: '撤销后请对本件“不予批准”，或由支部撤回，再按正确的党员和日期重新提交。',
        en: 'Then reject this case, or have the branch withdraw it, and submit one with the right member and dates.',
      },
    ]
  },
  async stepsVoided(ctx, _services, detail) {
    const [{ county, from }, { memberId }] = [periodOf(detail), memberIn(detail.life.answers)]
    await addJob(ctx, jobName, { county, memberId, from } satisfies VoidedSuspension)
    await notifyMember(ctx, detail)
    ctx.audit({ operation: 'members.putStanding', county, subjectId: memberId, rows: 1 })
  },
}
