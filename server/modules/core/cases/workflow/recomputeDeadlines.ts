/**
 * Recomputes deadlines when the working-day calendar changes, such as when a year is published or a holiday is moved. The current calendar
 * applies to both clocks of a case and to every turn. Steps already taken are not undone.
 */
import { refreshCalendar } from '#modules/directory/holidays'
import { addJob, type Job, type Services, sql, forEachItem } from '#platform'
import { recomputeCaseDeadlines } from './applyStep.ts'
import { readCaseDetail } from '../caseDetail.ts'

const batchSize = 500

/** Checks every minute whether the calendar has changed, and if so queues all open cases for recomputation. */
export const watchCalendarJob: Job = {
  name: 'cases.watchCalendar',
  cron: '* * * * *',
  async work(ctx) {
    const edition = await refreshCalendar(ctx)
    await ctx.query(sql`insert into cases.calendar (edition) values (${edition}) on conflict do nothing`)
    if ((await ctx.find(sql`update cases.calendar set edition = ${edition} where edition <> ${edition} returning one`)) === undefined)
      return
    const batches = await ctx.query(sql<{ ids: string[] }>`
      select array_agg(id) as ids from (select id, row_number() over () / ${batchSize} as portion from cases.case where closed_on is null) k group by portion`)
    for (const { ids } of batches) await addJob(ctx, 'cases.reckon', { ids })
  },
}

/** Uses one transaction per case, so that an unreadable case does not block the others. */
export const recomputeDeadlinesJob = (services: Services): Job => ({
  name: 'cases.reckon',
  async steps(within, payload) {
    // A different process may have detected the change, so reload the calendar here.
    await within(refreshCalendar)
    const cases = (payload['ids'] as string[]).map((id) => ({ id }))
    await forEachItem(within, cases, ({ id }) =>
      within(async (ctx) => {
        const isLate = sql<{ late: boolean }>`select late from cases.case where id = ${id} and closed_on is null for update`
        const before = await ctx.find(isLate)
        if (before === undefined) return
        const detail = await readCaseDetail(ctx, services, sql`k.id = ${id}`)
        await recomputeCaseDeadlines(ctx, detail)
        const { late } = await ctx.get(isLate)
        if (late === before.late) return
        // The statistics listen to these events.
        const type = late ? 'cases.promise.passed' : 'cases.promise.postponed'
        ctx.emit({ type, county: detail.county, nodeId: detail.receivedBy, path: '', subjectId: id })
      }),
    )
  },
})
