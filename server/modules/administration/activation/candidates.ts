/** Finds the few people that a filter can match, so that `listPeople` need not test each of a province's members. */
import { type Context, findFewIds, matchesSearch, type Node, type RawBuilder, Scope, sql } from '#platform'
import type { Person } from './people.ts'

const selectWithCode = sql`select person_id from activation.code`

const selectByState: Partial<Record<Person['state'], RawBuilder<unknown>>> = {
  ISSUED: selectWithCode,
  LAPSED: selectWithCode,
  PHONE_TAKEN: sql`
    select m.id from platform.account a join members.member m using (phone_hash) where a.subject_id is distinct from m.id or a.closed_at is not null`,
}

const selectByName = (place: Node, text: string): RawBuilder<unknown> => sql`
  select coalesce(subject_id, id) from platform.account where ${matchesSearch({ names: [sql`name`] }, text)}
  union all select id from members.member where ${new Scope(place.path).covers(sql`path`)} and ${matchesSearch({ names: [sql`name`] }, text)}`

/** @returns the ids of at least all people with this part of a name and this state, or undefined if they are many */
export async function findCandidates(
  ctx: Context,
  place: Node,
  name: string,
  state: Person['state'] | undefined,
): Promise<string[] | undefined> {
  // Testing a county's people for pinyin is faster than testing all accounts of the province.
  if (!place.county.endsWith('00') && /^[a-z]/i.test(name)) return undefined
  const select = name === '' ? state && selectByState[state] : selectByName(place, name)
  return select && findFewIds(ctx, select)
}
