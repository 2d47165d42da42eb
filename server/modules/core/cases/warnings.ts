/** Warns on an open case that a record it depends on has ended, and notifies the user who made such a booking. */
import { entryEvents, isWrittenBy } from '#modules/directory/registers'
import { addJob, type Context, type Job, type LocalizedText, notifyAll, type Projection, type Services, sql } from '#platform'
import { getChosenRecords } from '#procedures'
import { bookings, listBookingWarnings } from './bookings.ts'
import { type CaseDetail, getProcedureDefinition, readCaseDetail } from './caseDetail.ts'
import { findStepHooks } from './workflow/stepHooks.ts'
import { listDeathWarnings } from './deathWarnings.ts'

/** A comment or objection is still answered after the case that it is about was cancelled, but the office must know. */
async function listCancelledCaseWarnings(ctx: Context, { defined: { forms, opens }, life }: CaseDetail): Promise<LocalizedText[]> {
  const [, about] = getChosenRecords(life.answers).find(([field]) => 'shown' in (forms[opens.form]?.[field]?.among ?? {})) ?? []
  if (about === undefined) return []
  const related = await ctx.find(
    sql<{
      procedure: string
      version: number
      state: string
    }>`select procedure, version, state from cases.case where id = ${about.entryId}`,
  )
  const state = related && getProcedureDefinition(related.procedure, related.version).states[related.state]
  if (state?.end === undefined || state.end === 'done') return []
  return [
    {
      zh: `“${about.name}”现为“${state.words.zh}”，请据此办理。`,
      en: `“${about.name}” is now “${state.words.en}”. Handle this case accordingly.`,
    },
  ]
}

/** Lists the distinct warnings of the engine and of the owning module. */
export async function listCaseWarnings(ctx: Context, detail: CaseDetail, isApplicant: boolean): Promise<LocalizedText[]> {
  const warnings = await Promise.all([
    listBookingWarnings(ctx, detail),
    isApplicant ? [] : listCancelledCaseWarnings(ctx, detail),
    isApplicant ? [] : listDeathWarnings(ctx, detail),
    findStepHooks(ctx, detail.procedure)?.warnings?.(ctx, detail, isApplicant) ?? [],
  ])
  return [...new Map(warnings.flat().map((warning) => [warning.zh, warning])).values()]
}

/** Finds bookings by their first chosen entry, because the other answers are encrypted. Stations cancel their own bookings. */
export const endedEntriesProjection: Projection = {
  name: 'cases.followEntries',
  listens: entryEvents,
  async apply(ctx, events) {
    const cases = await ctx.query(sql<{ county: string; id: string }>`
      select k.county, k.id from registers.entry e join cases.case k on k.about_id = e.id
      where ${isWrittenBy(events)} and (e.gone or e.until_on is not null or e.version > 0) and e.register <> 'stations'
        and k.closed_on is null and k.procedure = any(${Object.keys(bookings)}::text[])`)
    for (const key of cases) await addJob(ctx, 'cases.notifyOfEndedEntry', key)
  },
  // Sent notifications are not rebuilt.
  async reset() {},
}

/** Job for one booking. It notifies once per warning. */
export const endedEntryJob = (services: Services): Job => ({
  name: 'cases.notifyOfEndedEntry',
  async work(ctx, payload) {
    const { county, id } = payload as { county: string; id: string }
    const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`)
    const { accountId = null, nodeId = null } = detail.rows[0] ?? {}
    if (accountId === null || detail.closedOn !== null) return
    const { zh, en } = detail.defined.words
    for (const body of await listBookingWarnings(ctx, detail))
      await notifyAll(ctx, [accountId], {
        kind: 'cases.entryEnded',
        title: { zh: `${zh}：安排有变`, en: `${en}: check the arrangements` },
        body,
        because: { zh: '该办件由您提交。', en: 'You submitted this case.' },
        href: nodeId === null ? `/cases/${id}` : `/cases/${id}?of=${nodeId}`,
        once: `cases.entryEnded:${id}:${body.zh}`,
      })
  },
})
