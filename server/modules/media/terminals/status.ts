/** A terminal's heartbeat: it reports its state and its plays, and gets its line-up. */
import type { reportStatus } from '#contract/media/terminals'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { type Context, hashOf, relation, sql } from '#platform'
import { listNewestFilms, toTerminalFilm } from './films.ts'
import type { PairedTerminal } from './pairing.ts'
import { resolveSchedule } from './schedule.ts'

type Report = BodyOf<typeof reportStatus>
type Lineup = NonNullable<ReturnsOf<typeof reportStatus>['lineup']>

async function getLineup(ctx: Context, { name, node }: PairedTerminal): Promise<Lineup> {
  const [schedule, newest] = await Promise.all([resolveSchedule(ctx, node), listNewestFilms(ctx, node)])
  const slots = schedule.slots.filter(({ state }) => state === 'ACTIVE').map(({ weekday, time, filmId }) => ({ weekday, time, filmId }))
  const older = schedule.films.filter((film) => !newest.some(({ id }) => id === film.id))
  const content = { name, organisationName: node.name, slots, films: [...newest, ...older].map(toTerminalFilm) }
  return { version: hashOf(content).toString('hex', 0, 8), ...content }
}

/** Skips plays of films that no terminal has fetched. A terminal's clock may be wrong, so a start is kept between the pairing and now. */
async function recordPlays(ctx: Context, terminalId: string, plays: Report['plays']): Promise<void> {
  if (plays.length === 0) return
  await ctx.query(sql`
    insert into terminals.play (terminal_id, id, film_id, started_at, seconds)
    select distinct on (p.id) t.id, p.id, p.film_id, least(greatest(p.started_at, t.paired_at), ${ctx.now}), p.seconds
    from ${relation('terminals.play', plays)} p join terminals.film f on f.id = p.film_id join terminals.terminal t on t.id = ${terminalId}
    order by p.id, p.seconds desc
    on conflict (terminal_id, id) do update set seconds = greatest(play.seconds, excluded.seconds)`)
}

/** Stores the report. A fault that occurred before the last repair is ignored. */
export async function recordStatus(ctx: Context, terminal: PairedTerminal, report: Report): Promise<ReturnsOf<typeof reportStatus>> {
  const { version, isReady, usedBytes, freeBytes, fault } = report
  const lineup = await getLineup(ctx, terminal)
  const hasFault = sql`least(${fault?.at ?? '-infinity'}::timestamptz, ${ctx.now}) > coalesce(repaired_at, '-infinity')`
  await ctx.query(sql`
    update terminals.terminal set seen_at = ${ctx.now}, lineup_version = ${version}, is_current = ${isReady && version === lineup.version},
      used_bytes = ${usedBytes}, free_bytes = ${freeBytes}, fault = case when ${hasFault} then ${fault?.kind ?? null} end,
      fault_since = case when ${hasFault} then coalesce(fault_since, ${ctx.now}) end
    where id = ${terminal.id}`)
  await recordPlays(ctx, terminal.id, report.plays)
  return { now: ctx.now.toISOString(), lineup: version === lineup.version ? null : lineup }
}
