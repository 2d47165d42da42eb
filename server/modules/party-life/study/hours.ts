/** The one calculation of study hours (学时). A member's ledger, a branch's ledger and the data centre all read it. */
import type { z } from 'zod'
import type { OnlineRow } from '#contract/party-life/study'
import { type GatheringSummary, getGatheringSummaries } from '#modules/party-life/meetings'
import { type Context, type Services, sql, type TableRow } from '#platform'
import { capDailyStudy, capOverlappingStudy } from '#rules'
import { type ImportedHours, listImportedHours } from './imported.ts'
import { type AttendedClass, listAttendedClasses } from './training.ts'

export type Credit = Omit<TableRow<'study.learned'>, 'path'>
export type Completion = z.output<typeof OnlineRow> & { memberId: string }

export interface StudyYear {
  gatherings: ReadonlyMap<string, GatheringSummary>
  /** By member: gatherings, then classes, each latest first and with the minutes that count. */
  records: Map<string, ((Credit | AttendedClass) & { capped: boolean })[]>
  /** By member: hours from spreadsheets, latest first. They count in full. */
  imported: Map<string, ImportedHours[]>
  /** By member: completed courses, latest first. They do not count towards the required hours. */
  completions: Map<string, Completion[]>
}

/** Reduces the minutes of one member's gatherings where they took place at the same time. */
function withoutOverlaps(rows: readonly Credit[], gatherings: ReadonlyMap<string, GatheringSummary>): Credit[] {
  const timed = rows.flatMap((row) => {
    const span = gatherings.get(row.gatheringId)?.span
    return span ? [{ row, minutes: row.minutes, start: span[0], end: span[1] }] : []
  })
  const counted = new Map(capOverlappingStudy(timed).map((minutes, n) => [timed[n]?.row, minutes]))
  return rows.map((row) => ({ ...row, minutes: counted.get(row) ?? row.minutes }))
}

/**
 * Loads these members' study in a calendar year, after overlaps and the daily limit are deducted.
 * @param at the county whose rules define the hours
 */
export async function loadStudyYear(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  memberIds: readonly string[],
  { year, at }: { year: string; at: string },
): Promise<StudyYear> {
  const inYear = sql`between ${`${year}-01-01`} and ${`${year}-12-31`}`
  const credits = await ctx.query(sql<Credit>`
    select county, member_id, gathering_id, organisation_id, held_on, minutes, training from study.learned
    where member_id = any(${memberIds}::uuid[]) and held_on ${inYear} order by held_on desc, gathering_id`)
  const completions = await ctx.query(sql<Completion>`
    select member_id, pack_id, title, completed_on, minutes, is_required from study.completion
    where member_id = any(${memberIds}::uuid[]) and completed_on ${inYear} order by completed_on desc, title`)
  const classes = await listAttendedClasses(ctx, services, memberIds, year, at)
  const gatherings = await getGatheringSummaries(ctx, credits)
  const records: StudyYear['records'] = new Map()
  for (const [memberId, own] of Map.groupBy([...credits, ...classes], (record) => record.memberId)) {
    const attended = own.filter((record) => 'gatheringId' in record)
    const uncapped = [...withoutOverlaps(attended, gatherings), ...own.filter((record) => 'caseId' in record)]
    const counted = capDailyStudy(uncapped, year, at)
    records.set(
      memberId,
      uncapped.map((record, n) => ({ ...record, minutes: counted[n] ?? 0, capped: counted[n] !== record.minutes })),
    )
  }
  const imported = (await listImportedHours(ctx, memberIds)).filter(({ period }) => period.startsWith(year))
  return {
    gatherings,
    records,
    imported: Map.groupBy(imported, ({ memberId }) => memberId),
    completions: Map.groupBy(completions, ({ memberId }) => memberId),
  }
}
