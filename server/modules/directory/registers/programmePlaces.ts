/** Keeps the places of a talent programme at or above its awards. */
import { advisoryLock, type Context, defineSingleHook, type LocalizedText, sql } from '#platform'
import type { Answers } from '#procedures'

/** Counts the awards of these programmes, by entry id. The talents module implements it. */
export const programmeAwardsHook =
  defineSingleHook<(ctx: Context, entryIds: readonly string[]) => Promise<Map<string, number>>>('registers.programmeAwards')

/** Returns a message if an entry's new answers have too few places. */
type PlacesCheck = (entryId: string, answers: Answers) => LocalizedText | undefined

/** Prepares the check for these entries, under the lock that an award takes. A programme that is already overfull may keep its places. */
export async function loadPlacesCheck(ctx: Context, register: { code: string }, entryIds: readonly string[]): Promise<PlacesCheck> {
  if (register.code !== 'talent-programmes') return () => undefined
  for (const id of entryIds.toSorted()) await advisoryLock(ctx, `talent programme ${id}`)
  const programmes = await ctx.query(sql<{ id: string; places: number }>`
    select e.id, (e.answers ->> 'places')::int as places
    from registers.entry e where e.id = any(${entryIds}::uuid[]) and e.latest and e.register = ${register.code}`)
  const awards = await ctx.hooks.find(programmeAwardsHook)?.(
    ctx,
    programmes.map(({ id }) => id),
  )
  return (entryId, answers) => {
    const { places = 0 } = programmes.find(({ id }) => id === entryId) ?? {}
    const awarded = awards?.get(entryId) ?? 0
    return awarded > 0 && Number(answers['places']) < Math.min(places, awarded)
      ? { zh: `已有${awarded}人入选，名额不能少于${awarded}个。`, en: `${awarded} places are awarded. Enter at least ${awarded}.` }
      : undefined
  }
}
