/**
 * The calendar of working days may change while cases run: a year is published, a holiday is changed late. The calendar as it now
 * stands counts, for both clocks and every turn; what has happened under the former one stays.
 */
import { refreshCalendar } from '#modules/directory/holidays'
import { addJob, type Job, type Services, sql } from '#platform'
import { reckonAgain } from './applyStep.ts'
import { readCaseDetail } from '../caseDetail.ts'

const atOnce = 500

/** Every minute: is it still the calendar by which due days were written down? */
export const watchCalendar: Job = {
  name: 'cases.watchCalendar',
  cron: '* * * * *',
  async work(ctx) {
    const edition = await refreshCalendar(ctx)
    await ctx.query(sql`insert into cases.calendar (edition) values (${edition}) on conflict do nothing`)
    if ((await ctx.find(sql`update cases.calendar set edition = ${edition} where edition <> ${edition} returning one`)) === undefined)
      return
    const portions = await ctx.query(sql<{ ids: string[] }>`
      select array_agg(id) as ids from (select id, row_number() over () / ${atOnce} as portion from cases.case where closed_on is null) k group by portion`)
    for (const { ids } of portions) await addJob(ctx, 'cases.reckon', { ids })
  },
}

/** Each case in a transaction of its own, so that one that cannot be read stops none but itself. */
export const reckon = (services: Services): Job => ({
  name: 'cases.reckon',
  async steps(within, payload) {
    // This may be another process than the one that saw the change.
    await within(refreshCalendar)
    for (const id of payload['ids'] as string[]) {
      await within(async (ctx) => {
        const isLate = sql<{ late: boolean }>`select late from cases.case where id = ${id} and closed_on is null for update`
        const before = await ctx.find(isLate)
        if (before === undefined) return
        const whole = await readCaseDetail(ctx, services, sql`k.id = ${id}`)
        await reckonAgain(ctx, whole)
        const { late } = await ctx.get(isLate)
        if (late === before.late) return
        // Whoever counts hears of it.
        const type = late ? 'cases.promise.passed' : 'cases.promise.postponed'
        ctx.emit({ type, county: whole.county, nodeId: whole.receivedBy, path: '', subjectId: id })
      }).catch((error: unknown) => services.log.error({ case: id, error }, 'a case was not reckoned by the new calendar'))
    }
  },
})
