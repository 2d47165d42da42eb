/** Updates an organisation's position in the tree: its current row, its affiliation history and its ancestors' counters. */
import { type Context, type RawBuilder, sql } from '#platform'
import { isWithin, superiorPaths } from './paths.ts'

/** Closes the open affiliations of the matching organisations and opens new ones from `day`, with their current values. */
async function restartAffiliations(ctx: Context, which: RawBuilder<boolean>, day: string): Promise<number> {
  await ctx.query(sql`
    update organisations.affiliation a set valid_to = ${day} from organisations.organisation o
    where o.id = a.organisation_id and ${which} and o.dissolved_on is null and a.valid_to is null and a.valid_from < ${day}`)
  const rows = await ctx.query(sql<{ id: string }>`
    insert into organisations.affiliation (organisation_id, valid_from, parent_id, path, name_full, name, short_name)
    select o.id, ${day}::date, o.parent_id, o.path, o.name_full, o.name, o.short_name from organisations.organisation o
    where ${which} and o.dissolved_on is null
    on conflict (organisation_id, valid_from) do update set parent_id = excluded.parent_id, path = excluded.path, name_full = excluded.name_full,
      name = excluded.name, short_name = excluded.short_name
    returning organisation_id as id`)
  return rows.length
}

/** Records the organisation's new name in its history from `day`. */
export const recordRename = (ctx: Context, id: string, day: string): Promise<number> =>
  restartAffiliations(ctx, sql<boolean>`o.id = ${id}`, day)

/** Keeps the organisation's kind in the periods before `day`. Call it before storing the new kind. */
export const recordFormerKind = (ctx: Context, id: string, day: string): Promise<unknown> =>
  ctx.query(sql`
    update organisations.affiliation a set former_kind = o.kind from organisations.organisation o
    where o.id = ${id} and a.organisation_id = o.id and a.former_kind is null and a.valid_from < ${day}`)

/**
 * Moves a subtree to a new path with set-based SQL.
 * @returns the number of active organisations moved
 */
export async function moveSubtree(ctx: Context, oldPath: string, newPath: string, day: string): Promise<number> {
  await ctx.query(sql`
    update organisations.organisation o set path = ${newPath} || substr(o.path, ${oldPath.length + 1}) where ${isWithin(sql`o.path`, oldPath)}`)
  return restartAffiliations(ctx, isWithin(sql`o.path`, newPath), day)
}

/** Ends the organisation and its affiliation from this day on. */
export async function endOrganisation(ctx: Context, id: string, path: string, day: string): Promise<void> {
  await ctx.query(sql`update organisations.organisation set dissolved_on = ${day}, version = version + 1 where id = ${id}`)
  await ctx.query(sql`update organisations.affiliation set valid_to = ${day} where organisation_id = ${id} and valid_to is null`)
  await adjustAncestorCounts(ctx, path, -1, -1)
}

/**
 * Adjusts the counters of all ancestors of a path.
 * @param below the change in the number of active descendants
 * @param children the change in the parent's number of direct children
 */
export async function adjustAncestorCounts(ctx: Context, path: string, below: number, children: number): Promise<void> {
  const superiors = superiorPaths(path)
  await ctx.query(sql`
    update organisations.organisation set below = below + ${below}, children = children + case when path = ${superiors.at(-1) ?? ''} then ${children} else 0 end
    where path = any(${superiors}::text[])`)
}

/** Returns the latest start day of an affiliation in this subtree. A change dated earlier would contradict the history. */
export async function latestAffiliationStart(ctx: Context, path: string): Promise<string> {
  const { day } = await ctx.get(sql<{ day: string | null }>`
    select max(a.valid_from) as day from organisations.affiliation a
    where ${isWithin(sql`a.path`, path)} and a.valid_to is null`)
  return day ?? '0001-01-01'
}

/** Returns the day since which the organisation has had its current path. */
export async function currentPathSince(ctx: Context, id: string): Promise<string> {
  const { day } = await ctx.get(sql<{ day: string }>`
    select coalesce(max(a.valid_to) filter (where a.path <> o.path), o.established_on) as day
    from organisations.organisation o join organisations.affiliation a on a.organisation_id = o.id where o.id = ${id} group by o.id`)
  return day
}

/** Brings back an organisation that ended on `day`. */
export async function reopenOrganisation(ctx: Context, { id, path }: { id: string; path: string }, day: string): Promise<void> {
  await ctx.query(sql`update organisations.organisation set dissolved_on = null where id = ${id}`)
  await ctx.query(sql`
    update organisations.affiliation set valid_to = null where organisation_id = ${id} and valid_to = ${day}
      and valid_from = (select max(valid_from) from organisations.affiliation where organisation_id = ${id})`)
  await adjustAncestorCounts(ctx, path, 1, 1)
}

/** Ends an organisation on its first day, so that it exists on none. */
export async function eraseHistory(
  ctx: Context,
  { id, path, establishedOn }: Record<'id' | 'path' | 'establishedOn', string>,
): Promise<void> {
  await ctx.query(sql`
    delete from organisations.affiliation where organisation_id = ${id}
      and valid_from > (select min(valid_from) from organisations.affiliation where organisation_id = ${id})`)
  await ctx.query(sql`update organisations.affiliation set valid_to = valid_from where organisation_id = ${id}`)
  await endOrganisation(ctx, id, path, establishedOn)
}

/** Joins each period that begins on `day` to the one before it, if nothing differs. @param which SQL on the later period `a` */
async function joinEqualPeriods(ctx: Context, which: RawBuilder<boolean>, day: string): Promise<void> {
  const joined = await ctx.query(sql<{ id: string; validTo: string | null }>`
    delete from organisations.affiliation a using organisations.affiliation b
    where ${which} and a.valid_from = ${day} and b.organisation_id = a.organisation_id and b.valid_to = a.valid_from and b.valid_from < b.valid_to
      and (a.parent_id, a.path, a.name_full, a.name, a.short_name, a.former_kind)
        is not distinct from (b.parent_id, b.path, b.name_full, b.name, b.short_name, b.former_kind)
    returning a.organisation_id as id, a.valid_to`)
  await ctx.query(sql`
    update organisations.affiliation b set valid_to = j.valid_to
    from unnest(${joined.map(({ id }) => id)}::uuid[], ${joined.map(({ validTo }) => validTo)}::date[]) j (id, valid_to)
    where b.organisation_id = j.id and b.valid_to = ${day}`)
}

/** Gives the periods since `day` the names and kind that the organisation has again. */
export async function undoRename(ctx: Context, id: string, day: string): Promise<void> {
  await ctx.query(sql`
    update organisations.affiliation a set (name_full, name, short_name) = (o.name_full, o.name, o.short_name)
    from organisations.organisation o where o.id = ${id} and a.organisation_id = o.id and a.valid_from >= ${day}`)
  await ctx.query(sql`
    update organisations.affiliation a set former_kind = null
    from organisations.organisation o where o.id = ${id} and a.organisation_id = o.id and a.former_kind = o.kind`)
  await joinEqualPeriods(ctx, sql`a.organisation_id = ${id}`, day)
}

/** Moves a subtree back to its former parent, in the tree and in the periods since `day`. @param move `newPath` is the former one */
export async function undoMove(ctx: Context, move: Record<'id' | 'parentId' | 'oldPath' | 'newPath', string>, day: string): Promise<void> {
  const { id, parentId, oldPath, newPath } = move
  const assignments = (idColumn: string) => sql`
    path = ${newPath} || substr(path, ${oldPath.length + 1}), parent_id = case when ${sql.ref(idColumn)} = ${id} then ${parentId} else parent_id end`
  await ctx.query(sql`update organisations.organisation set ${assignments('id')} where ${isWithin(sql`path`, oldPath)}`)
  await ctx.query(
    sql`update organisations.affiliation set ${assignments('organisation_id')} where ${isWithin(sql`path`, oldPath)} and valid_from >= ${day}`,
  )
  await joinEqualPeriods(ctx, isWithin(sql`a.path`, newPath), day)
}
