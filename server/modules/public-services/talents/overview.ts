/** Counts the pool, the needs and the visits of a committee and those below it. */
import { educationLevels } from '#contract/codes'
import type { ReturnsOf } from '#contract/operation'
import { type getTalentOverview, talentFields, talentLevels } from '#contract/public-services/talents'
import type { Words } from '#contract/vocabulary'
import { placeLabel } from '#modules/directory/areas'
import { isActiveIn } from '#modules/directory/registers'
import { type Context, type Node, Scope, sql } from '#platform'
import { dayOf } from '#rules'

type Overview = ReturnsOf<typeof getTalentOverview>

const ageBands = {
  0: { zh: '35岁及以下', en: '35 or less' },
  1: { zh: '36至45岁', en: '36 to 45' },
  2: { zh: '46至55岁', en: '46 to 55' },
  3: { zh: '56岁及以上', en: '56 or more' },
}
const notGiven = { zh: '未填写', en: 'Not given' }

/** Age is the current year minus the year of birth. An area is the committee itself or one directly below it. */
export async function getOverview(ctx: Context, node: Node): Promise<Overview> {
  const scope = new Scope(node.path)
  const year = dayOf(ctx.now).slice(0, 4)
  const counts = await ctx.query(sql<{ dimension: string; key: string; count: number }>`
    select d.dimension, coalesce(d.key, '') as key, count(*)::int as count from registers.entry e
    left join organisations.organisation child on child.parent_id = ${node.id} and child.kind = 'LOCAL_COMMITTEE' and starts_with(e.path, child.path)
    cross join lateral (values ('level', e.answers ->> 'level'), ('field', e.answers ->> 'field'), ('education', e.answers ->> 'education'),
      ('age', width_bucket(${year}::int - (e.answers ->> 'born')::int, array[36, 46, 56])::text), ('area', coalesce(child.name, ${node.name}))) d(dimension, key)
    where ${isActiveIn('talents')} and ${scope.covers(sql`e.path`)} group by 1, 2 order by min(e.path)`)
  const cases = await ctx.get(sql<Pick<Overview, 'openApplications' | 'openNeeds' | 'visitsThisYear'>>`
    select count(*) filter (where procedure = 'talent-programme' and closed_on is null)::int as "openApplications",
      count(*) filter (where procedure = 'talent-need' and closed_on is null)::int as "openNeeds",
      count(*) filter (where procedure = 'expert-visit' and state = 'DONE' and closed_on >= ${`${year}-01-01`})::int as "visitsThisYear"
    from cases.case k where procedure in ('talent-programme', 'talent-need', 'expert-visit')
      and exists (select from cases.turn t where t.county = k.county and t.case_id = k.id and ${scope.covers(sql`t.path`)})`)
  const countsBy = (dimension: string) => counts.filter((row) => row.dimension === dimension)
  const breakdown = (dimension: string, labels: Readonly<Record<string, Words>>) =>
    Object.entries(labels).flatMap(([code, words]) =>
      countsBy(dimension).flatMap(({ key, count }) => (key === code ? [{ words, count }] : [])),
    )
  return {
    people: countsBy('area').reduce((sum, { count }) => sum + count, 0),
    ...cases,
    by: {
      level: breakdown('level', talentLevels.words),
      field: breakdown('field', talentFields.words),
      education: breakdown('education', { ...educationLevels.words, '': notGiven }),
      age: breakdown('age', ageBands),
      area: countsBy('area').map(({ key, count }) => ({ words: placeLabel(key, 'short'), count })),
    },
  }
}
