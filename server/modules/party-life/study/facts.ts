/** Turns the ledgers of branches into facts for the data centre. Like a ledger, a branch counts the members on today's roster. */
import { type Context, sql, type Subject } from '#platform'
import { dayOf, toStudyHourTenths } from '#rules'
import { loadStudyYear } from './hours.ts'
import { attendedEnrolments } from './training.ts'

interface Study {
  day: string
  form: 'COLLECTIVE' | 'CLASS' | 'ONLINE'
  minutes: number
}

/** A ledger rounds a member's yearly total down. Each record gets what it adds to that total, so that the sums agree. */
function withTenths(records: readonly Study[], when: { on: string; at: string }): (Study & { tenths: number })[] {
  const total = { minutes: 0, tenths: 0 }
  return records
    .toSorted((a, b) => a.day.localeCompare(b.day))
    .map((record) => {
      const before = total.tenths
      total.minutes += record.minutes
      total.tenths = toStudyHourTenths(total.minutes, when)
      return { ...record, tenths: total.tenths - before }
    })
}

/** Lists the years since these members' first record. A class's days are encrypted, and may begin in the year before the enrolment. */
async function listYears(ctx: Context, memberIds: readonly string[]): Promise<string[]> {
  const rows = await ctx.query(sql<{ year: string }>`
    select generate_series(extract(year from least(
      (select min(held_on) from study.learned where member_id = any(${memberIds}::uuid[])),
      (select min(counted_on) from study.imported_hours where member_id = any(${memberIds}::uuid[])),
      (select min(completed_on) from study.completion where member_id = any(${memberIds}::uuid[])),
      (select min(k.opened_on) - 366 from cases.turn t join cases.case k on k.county = t.county and k.id = t.case_id
        where t.person_id = any(${memberIds}::uuid[]) and t.first and k.procedure = ${attendedEnrolments.procedure})
    ))::int, extract(year from platform.today())::int)::text as year`)
  return rows.map(({ year }) => year)
}

/** Implements `Subject.facts`. A class counts on its last day in each year. */
export const selectStudyFacts: Subject['facts'] = async (nodes, { ctx, county, secrets }) => {
  // Otherwise `members.roster` is planned again for each branch, which takes ten times as long as reading it.
  await ctx.query(sql`set local plan_cache_mode = force_generic_plan`)
  const members = await ctx.query(sql<{ person: string; node: string }>`
    select m.id as person, t.organisation_id as node from members.tally t cross join members.roster(t.county, t.path, null, ${dayOf(ctx.now)}) r
    join members.member m on m.county = t.county and m.id = r.id and m.organisation_id = t.organisation_id
    where (t.county, t.organisation_id) in (${nodes}) and t.all_members > 0`)
  await ctx.query(sql`set local plan_cache_mode = force_custom_plan`)
  const memberIds = members.map(({ person }) => person)
  const facts: object[] = []
  for (const year of await listYears(ctx, memberIds)) {
    const { records, imported, completions } = await loadStudyYear(ctx, { secrets }, memberIds, { year, at: county })
    const when = { on: `${year}-01-01`, at: county }
    for (const member of members) {
      const attended = (records.get(member.person) ?? []).map(({ minutes, ...record }): Study =>
        'heldOn' in record
          ? { day: record.heldOn, form: 'COLLECTIVE', minutes }
          : { day: record.lastDay.startsWith(year) ? record.lastDay : `${year}-12-31`, form: 'CLASS', minutes },
      )
      for (const { countedOn: day, training, minutes } of imported.get(member.person) ?? [])
        attended.push({ day, form: training ? 'CLASS' : 'COLLECTIVE', minutes })
      const online = (completions.get(member.person) ?? [])
        .filter(({ isRequired }) => isRequired)
        .map(({ completedOn, minutes }): Study => ({ day: completedOn, form: 'ONLINE', minutes }))
      for (const fact of [...withTenths(attended, when), ...withTenths(online, when)]) facts.push({ ...member, ...fact })
    }
  }
  return sql`
    select f.node as node_id, f.day, f.person, f.form, o.sector, 1 as n,
      case when f.form = 'ONLINE' then 0 else f.tenths / 10.0 end as hours, case when f.form = 'ONLINE' then f.tenths / 10.0 else 0 end as online
    from json_to_recordset(${JSON.stringify(facts)}::json) f(node uuid, day date, person uuid, form text, tenths int)
    join organisations.organisation o on o.id = f.node`
}
