/** The record check: compares a record with the branch's other records and returns advice. Stores nothing. */
import { segmentKinds } from '#contract/party-life/meetings'
import { type Context, type Node, sql } from '#platform'
import { type Advice, earlierRecords, recordAdvice, textOf, whenHeld, within } from '#rules'
import { contributionsTo } from './contributions.ts'
import { rosterRows, type Stored, stored } from './read.ts'
import { signaturesOf } from './sign.ts'
import { assertMay } from './states.ts'

/**
 * Lists possible mistakes to review before the record is confirmed.
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function checkRecord(ctx: Context, organisation: Node, id: string): Promise<Advice[]> {
  const gathering = await stored(ctx, organisation, id)
  assertMay('check', gathering.state)
  const [roster, signed, overlaps, texts, photos, spoken] = [
    await rosterRows(ctx, gathering.county, id),
    await signaturesOf(ctx, gathering.county, id),
    await atTheSameTime(ctx, gathering),
    await otherTexts(ctx, gathering),
    await usedPhotos(ctx, gathering),
    await contributionsTo(ctx, gathering.county, id),
  ]
  return recordAdvice(
    {
      ...gathering,
      now: ctx.now.toISOString(),
      when: whenHeld(gathering),
      // If the caller chaired the gathering, confirming will also sign it.
      hostSigned: signed.some(({ as }) => as === 'HOST') || ctx.account.subjectId === gathering.hostId,
      segments: gathering.segments.map(({ kind }) => within(segmentKinds.words[kind])),
      resolutions: gathering.resolutions.length,
      roster,
      undecided: [...new Set(spoken.filter(({ counts }) => counts === null).map(({ name }) => name))],
    },
    { overlaps, texts, photos },
  )
}

/** SQL condition: another gathering of the same organisation that has started. */
const others = ({ county, organisationId, id }: Stored) => sql`
  g.county = ${county} and g.organisation_id = ${organisationId} and g.id <> ${id}
  and g.state in ('IN_PROGRESS', 'DRAFT_MINUTES', 'CONFIRMED', 'ARCHIVED')`

/** Lists the gatherings that overlap in time and have attendees in common with this one. */
async function atTheSameTime(ctx: Context, gathering: Stored) {
  const rows = await ctx.query(sql<{ title: string; heldOn: string; names: string[] }>`
    select g.title, g.held_on, array(
      select a.name from meetings.attendance a
      join meetings.attendance b on b.county = a.county and b.member_id = a.member_id and b.gathering_id = g.id
      where a.county = g.county and a.gathering_id = ${gathering.id} and a.state in ('PRESENT_ONSITE', 'PRESENT_ONLINE')
        and b.state in ('PRESENT_ONSITE', 'PRESENT_ONLINE') order by a.name) as names
    from meetings.gathering g
    where ${others(gathering)} and g.actual_start < ${gathering.actualEnd}::timestamptz and g.actual_end > ${gathering.actualStart}::timestamptz
    order by g.actual_start limit 20`)
  return rows.filter(({ names }) => names.length > 0)
}

/** Returns the text of the organisation's most recent other records. */
async function otherTexts(ctx: Context, gathering: Stored) {
  const rows = await ctx.query(sql<Pick<Stored, 'title' | 'agenda' | 'speeches' | 'minutes'> & { heldOn: string }>`
    select g.title, g.held_on, g.agenda, g.speeches, g.minutes from meetings.gathering g
    where ${others(gathering)} and g.state <> 'IN_PROGRESS' order by g.planned_start desc limit ${earlierRecords()}`)
  return rows.map(({ title, heldOn, ...written }) => ({ title, heldOn, text: textOf(written) }))
}

/** Lists this record's files whose uploaded bytes also appear in another record. */
function usedPhotos(ctx: Context, gathering: Stored) {
  return ctx.query(sql<{ name: string; title: string; heldOn: string }>`
    select distinct on (mine.id) mine.name, g.title, g.held_on from meetings.gathering g
    cross join unnest(g.file_ids) as used(id) join platform.file f on f.id = used.id
    join platform.file mine on mine.source_sha256 = f.source_sha256 and mine.id = any(${gathering.fileIds}::uuid[])
    where ${others(gathering)} and cardinality(g.file_ids) > 0 order by mine.id, g.planned_start desc`)
}
