/** Reminds assigned members before a deadline, on the days that the procedure's rule sets. */
import {
  findAccountsBySubject,
  type Context,
  type Job,
  isOutsideQuietHours,
  type Notice,
  notify,
  type Services,
  sql,
  forEachInSavepoint,
  notRecentlyFailed,
} from '#platform'
import { getCaseTitle, getEarliestDueDate, citeTimeLimit, getCaseState } from '#procedures'
import { formatDayWithYear, dayOf, countDaysInclusive } from '#rules'
import { nextReminderDate } from './assignments.ts'
import { readCaseDetail } from '../caseDetail.ts'

const batchSize = 200

export const caseRemindersJob = (services: Services): Job => ({
  name: 'cases.remind',
  // 09:20 and 14:20 in Asia/Shanghai. The second run covers a server that missed the first.
  cron: '20 1,6 * * *',
  work: (ctx) => remindMembers(ctx, services),
})

/**
 * Sends the due reminders to members, in daytime only and once per reminder date. Offices get none, because their worklist is sorted by
 * deadline.
 * @returns `'again'` if there may be another batch
 */
export async function remindMembers(ctx: Context, services: Pick<Services, 'secrets'>): Promise<void | 'again'> {
  if (!isOutsideQuietHours(ctx.now)) return
  const today = dayOf(ctx.now)
  const due = await ctx.query(sql<{ county: string; id: string; caseId: string; personId: string | null }>`
    select county, id, case_id, person_id from cases.turn where done_on is null and remind_on <= ${today} and ${notRecentlyFailed('id')}
    limit ${batchSize} for update skip locked`)
  const accounts = await findAccountsBySubject(
    ctx,
    due.flatMap(({ personId }) => personId ?? []),
  )
  const notices: Notice[] = []
  await forEachInSavepoint(ctx, due, async (part, { county, id, caseId, personId }) => {
    const detail = await readCaseDetail(part, services, sql`k.county = ${county} and k.id = ${caseId}`)
    const { defined, life } = detail
    await part.query(
      sql`update cases.turn set remind_on = ${nextReminderDate(detail, today, today)}::date where county = ${county} and id = ${id}`,
    )
    const accountId = accounts.get(personId ?? '')
    const until = getEarliestDueDate(defined, life)?.day
    const { remind: rule } = defined.states[getCaseState(life)] ?? {}
    if (accountId === undefined || until === undefined || rule === undefined || until < today) return
    const title = getCaseTitle(defined, life.answers)
    const source = citeTimeLimit(rule)
    notices.push({
      accountId,
      kind: 'cases.due',
      title: { zh: `${formatDayWithYear(until).zh}到期：${title}`, en: `Due ${until}: ${title}` },
      body: { zh: '请及时办理。', en: 'Please act before the deadline.' },
      because: { zh: `待您办理。依据：${source.zh}`, en: `Your action is required. Source: ${source.en}` },
      href: `/cases/${caseId}`,
      once: `cases.due:${caseId}:${until}:${countDaysInclusive(today, until)}`,
    })
  })
  await notify(ctx, notices)
  if (due.length === batchSize) return 'again'
}
