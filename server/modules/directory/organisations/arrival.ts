/** Organisations that transferred in from outside the platform (整建制转入). */
import { type Context, type Node, put, sql } from '#platform'
import { findGoLiveDay } from './goLive.ts'

/** Starts the organisation's history and duties on `day`, and keeps its founding date. The caller holds `lockTree` and emits the event. */
export async function recordArrival(ctx: Context, { id, path }: Pick<Node, 'id' | 'path'>, day: string): Promise<void> {
  await ctx.query(sql`update organisations.organisation set arrived_on = ${day} where id = ${id}`)
  await ctx.query(sql`delete from organisations.affiliation where organisation_id = ${id} and valid_to <= ${day}`)
  await ctx.query(sql`update organisations.affiliation set valid_from = ${day} where organisation_id = ${id} and valid_from < ${day}`)
  if (day > ((await findGoLiveDay(ctx, { path })) ?? ''))
    await ctx.query(put('organisations.go_live', ['organisationId'], { organisationId: id, day }))
}
