import type { CentreOf } from '#contract/command/boardCentres'
import { nameOf } from '#modules/directory/organisations'
import { isOffered, publishedHereOrAbove } from '#modules/party-life/study'
import { sql } from '#platform'
import { may, type Source } from '../widgets/widget.ts'

type Centre = CentreOf<'education'>

const maxCards = 9

/** Reads the courses on offer in the place. The page takes the stations from the board's figures. */
export async function readEducationCentre(source: Source): Promise<Centre> {
  const { ctx, place } = source
  if (place.party === undefined) return { kind: 'education', courses: [], topics: [] }
  const offered = sql`from study.pack p where ${await publishedHereOrAbove(ctx, place.party)} and ${isOffered(ctx)}`
  const topics = await ctx.query(sql<Centre['topics'][number]>`
    select p.topic as name, count(*)::int as course_count ${offered} group by 1 order by 2 desc, 1 limit ${maxCards}`)
  // This permission also opens the courses that subordinates have published.
  if (!may(source, 'handle:content')) return { kind: 'education', courses: [], topics }
  const courses = await ctx.query(sql<Centre['courses'][number]>`
    select p.id, p.title, p.minutes, ${nameOf(sql`p.organisation_id`)} as organisation_name ${offered}
    order by p.published_at desc, p.id limit ${maxCards}`)
  return { kind: 'education', courses, topics }
}
