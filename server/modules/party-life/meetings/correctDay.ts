/** Corrects the day of a confirmed record. The times of day stay, and the roster becomes that of the new day. */
import { Day } from '#contract/schemas'
import { type Context, type LocalizedText, type Services, sql } from '#platform'
import { countRoster, dayOf, formatDayWithYear, isLateEntry, validateActualTimes } from '#rules'
import { storeVerdicts } from './confirm.ts'
import { listDependentCases } from './dependentCases.ts'
import { heldOn, type Roster, rosterRows, type StoredGathering } from './read.ts'
import { evaluateResolutions } from './record.ts'
import { incrementRevision } from './revisions.ts'
import { listExpectedMembers, snapshotRoster } from './roster.ts'
import type { MeetingScope } from './scope.ts'
import { assertStepAllowed } from './states.ts'
import type { CorrectionPreview } from './void.ts'

/** Returns the gathering as of another day. The plan moves too if it named the wrong day. */
function moveToDay(gathering: StoredGathering, day: string): StoredGathering {
  const { plannedStart, plannedEnd, actualStart, actualEnd } = gathering
  const offsetMs = Date.parse(day) - Date.parse(gathering.heldOn ?? day)
  const shift = (moment: string) => new Date(Date.parse(moment) + offsetMs).toISOString()
  const plan = heldOn(plannedStart) === gathering.heldOn && {
    plannedStart: shift(plannedStart),
    plannedEnd: plannedEnd && shift(plannedEnd),
  }
  return { ...gathering, ...plan, heldOn: day, actualStart: actualStart && shift(actualStart), actualEnd: actualEnd && shift(actualEnd) }
}

function findInvalidDay(ctx: Context, gathering: StoredGathering, day: string): LocalizedText | undefined {
  if (!Day.safeParse(day).success) return { zh: '请选择会议日期。', en: 'Select the day of the meeting.' }
  if (day === gathering.heldOn) return { zh: '与原日期相同，请选择正确的日期。', en: 'That is the recorded day. Select the right one.' }
  const { actualStart, actualEnd } = moveToDay(gathering, day)
  const isFuture =
    day > dayOf(ctx.now) || (actualStart !== null && actualEnd !== null && validateActualTimes({ actualStart, actualEnd }, ctx.now))
  return isFuture ? { zh: '会议时间不能晚于当前时间，请核对日期。', en: 'The meeting would be in the future. Check the day.' } : undefined
}

function describeRosterChange(roster: Roster, members: readonly { memberId: string; name: string }[]): LocalizedText[] {
  const counted = roster.filter(({ expected, capacity }) => expected && capacity !== 'FLOW_IN')
  const namesOnlyIn = (some: typeof members, others: typeof members) =>
    some.filter(({ memberId }) => !others.some((other) => other.memberId === memberId)).map(({ name }) => name)
  const [added, removed] = [namesOnlyIn(members, counted), namesOnlyIn(counted, members)]
  return [
    added.length > 0 && {
      zh: `${added.join('、')}列入应到名单，已到会的请再更正参会情况。`,
      en: `Added to the roster: ${added.join(', ')}. Amend the attendance of any who came.`,
    },
    removed.length > 0 && {
      zh: `${removed.join('、')}当日不在应到名单中，不再计入人数。`,
      en: `Not on that day’s roster, and no longer counted: ${removed.join(', ')}.`,
    },
  ].filter((sentence) => sentence !== false)
}

/** Says what correcting the day changes, or why that day is impossible. @throws DomainError WRONG_STATE */
export async function previewDayCorrection(
  ctx: Context,
  services: Services,
  organisation: MeetingScope,
  gathering: StoredGathering,
  day: string,
): Promise<CorrectionPreview> {
  assertStepAllowed('amend', gathering.state)
  const obstacle = findInvalidDay(ctx, gathering, day)
  if (obstacle !== undefined) return { effects: [], obstacle }
  const { zh, en } = formatDayWithYear(day)
  const members = await listExpectedMembers(ctx, organisation, gathering, day)
  // An imported record names only some of its people, so its roster stays.
  const isImported = gathering.imported === true
  if (!isImported && members.length === 0)
    return { effects: [], obstacle: { zh: `${zh}没有应到人员，请核对日期。`, en: `Nobody was on the roster on ${en}. Check the day.` } }
  const effects = [
    { zh: `会议次数和学时改按${zh}计算。`, en: `The meeting and its study hours count on ${en}.` },
    ...(isImported ? [] : describeRosterChange(await rosterRows(ctx, gathering.county, gathering.id), members)),
    ...(await listDependentCases(ctx, services, organisation, gathering)).map(({ name }) => ({
      zh: `${name.zh}引用了本次会议，请核对其中的日期。`,
      en: `The case ${name.en} cites this meeting. Check its dates.`,
    })),
  ]
  return { effects, obstacle: null }
}

/**
 * Moves the record to the day, and evaluates its quorum, its votes and whether it was entered late by that day's roster and rules.
 * @param reason becomes the reason for a late entry if the record has none
 * @throws DomainError VOTES_DO_NOT_ADD_UP if that day has fewer voters than the record has votes
 */
export async function correctDay(
  ctx: Context,
  organisation: MeetingScope,
  before: StoredGathering,
  day: string,
  reason: string,
): Promise<void> {
  const gathering = moveToDay(before, day)
  const { county, id, plannedStart, plannedEnd, actualStart, actualEnd } = gathering
  const isThis = sql`county = ${county} and id = ${id}`
  await ctx.query(sql`
    update meetings.gathering set held_on = ${day}, planned_start = ${plannedStart}, planned_end = ${plannedEnd}, actual_start = ${actualStart},
      actual_end = ${actualEnd}, version = version + 1, ${incrementRevision} where ${isThis}`)
  await ctx.query(sql`update meetings.segment set planned_start = ${plannedStart} where county = ${county} and gathering_id = ${id}`)
  if (gathering.imported === true) return
  await snapshotRoster(ctx, organisation, gathering, day)
  const roster = await rosterRows(ctx, county, id)
  await storeVerdicts(ctx, gathering, countRoster(roster))
  const { enteredAt } = await ctx.get(sql<{ enteredAt: string }>`
    select least(confirmed_at, (select min(at) from meetings.signature s where (s.county, s.gathering_id) = (g.county, g.id))) as entered_at
    from meetings.gathering g where ${isThis}`)
  const isLate = isLateEntry({ on: day, at: county }, heldOn(enteredAt))
  await ctx.query(sql`
    update meetings.gathering set resolutions = ${JSON.stringify(evaluateResolutions(gathering.resolutions, roster, gathering))}::jsonb,
      late_entry = ${isLate}, late_reason = ${isLate ? gathering.lateReason || reason : ''} where ${isThis}`)
}
