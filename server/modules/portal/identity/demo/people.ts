/** Reads the users of the demo's sign-in page. */
import type { z } from 'zod'
import type { DemoPerson } from '#contract/portal/identity'
import { placeLabel } from '#modules/directory/areas'
import { type Context, sql } from '#platform'
import { descriptions, postParts, scenarioTitles } from './english.ts'

type Person = z.output<typeof DemoPerson>

const translatePost = (post: string): string =>
  post
    .split(' · ')
    .map((part) => postParts[part] ?? placeLabel(part).en)
    .join(' · ')

/** Lists the users in the order of the page, with their texts in both languages. */
export async function listDemoPeople(ctx: Context): Promise<Person[]> {
  const rows = await ctx.query(
    sql<Omit<Person, 'labels'>>`select phone, name, post, tale, story, face from identity.demo_person order by place`,
  )
  return rows.map((row) => ({
    ...row,
    labels: {
      post: { zh: row.post, en: translatePost(row.post) },
      tale: { zh: row.tale, en: scenarioTitles[row.tale] ?? row.tale },
      story: { zh: row.story, en: descriptions[row.story] ?? row.story },
    },
  }))
}
