/** The demo's terminals: one in each township and village, the schedules of two levels, and two weeks of plays. */
import { demoId, findNode } from '#modules/directory/organisations'
import { type Context, type DemoPart, insert, type Job, type Node, type Services, sql, type TableInput } from '#platform'
import { SeededRandom } from '#rules'
import { listNewestFilms } from '../films.ts'
import { saveSlot } from '../schedule.ts'

/** Marks the terminals that have no television behind them. */
const demoVersion = 'demo'
const schedules = [
  { areaCode: '530000000000', weekdays: [1, 3, 5], time: '19:30' },
  { areaCode: '532530000000', weekdays: [2, 5, 6], time: '19:30' },
]

type Site = Pick<Node, 'id' | 'path' | 'kind'> & { areaCode: string }

function demoTerminal({ id, path, kind, areaCode }: Site, now: Date): TableInput<'terminals.terminal'> {
  const random = new SeededRandom(id)
  const minutesAgo = (minutes: number) => new Date(now.getTime() - minutes * 60_000)
  const roll = random.below(100)
  // Only 金平 has faults: most other counties have no administrator, so theirs would fill the province's to-do list.
  const fault = roll < 4 && areaCode.startsWith('532530') ? (random.permille(500) ? 'STORAGE_FULL' : 'PLAYBACK') : null
  return {
    id: demoId('terminal', id),
    organisationId: id,
    path,
    name: kind === 'GRASSROOTS_COMMITTEE' ? '党群服务中心' : '党员活动室',
    pairedAt: minutesAgo((60 + random.below(300)) * 1440),
    seenAt: minutesAgo(roll > 80 ? 60 + random.below(4000) : random.below(4)),
    lineupVersion: demoVersion,
    isCurrent: roll > 5,
    usedBytes: (4 + random.below(6)) * 1e6,
    freeBytes: fault === 'STORAGE_FULL' ? 2e5 : (2000 + random.below(6000)) * 1e6,
    fault,
    faultSince: fault === null ? null : minutesAgo(random.below(3000)),
  }
}

/** Each terminal played about two thirds of its slots in these days before today. */
const addPlays = (ctx: Context, days: number, part?: DemoPart): Promise<unknown> =>
  ctx.query(sql`
    insert into terminals.play (terminal_id, id, film_id, started_at, seconds)
    select t.id, md5(s.id::text || day)::uuid, f.id, (day::date + s.time::time) at time zone 'Asia/Shanghai', f.duration_seconds
    from generate_series(platform.today() - ${days}::int, platform.today() - 1, interval '1 day') day
    join terminals.slot s on s.weekday = extract(isodow from day) join terminals.film f on f.id = s.film_id
    join terminals.terminal t on starts_with(t.path, s.path) and t.lineup_version = ${demoVersion}
    where hashtext(t.id::text || day) % 3 <> 0 and ${part === undefined ? sql`true` : sql`t.organisation_id = any(${part.nodeIds}::uuid[])`} on conflict do nothing`)

export async function seedPart(ctx: Context, _services: Services, part?: DemoPart): Promise<void> {
  const sites = await ctx.query(sql<Site>`
    select id, path, kind, area_code from organisations.organisation where dissolved_on is null and kind <> 'LOCAL_COMMITTEE'`)
  const isSite = ({ id, areaCode }: Site) =>
    (part?.nodeIds.includes(id) ?? true) &&
    [demoId('committee', areaCode), demoId('village', areaCode), demoId('branch', '隔界村')].includes(id)
  const terminals = sites.filter(isSite).map((site) => demoTerminal(site, ctx.now))
  await ctx.query(insert('terminals.terminal', terminals))
  await addPlays(ctx, 14, part)
}

export async function seed(ctx: Context, services: Services): Promise<void> {
  for (const { areaCode, weekdays, time } of schedules) {
    const node = await findNode(ctx, demoId('committee', areaCode))
    const films = node === undefined ? [] : await listNewestFilms(ctx, node)
    for (const [n, weekday] of weekdays.entries()) {
      const film = films[n % films.length]
      if (node && film) await saveSlot(ctx, node, demoId('slot', areaCode, String(weekday)), { weekday, time, filmId: film.id })
    }
  }
  await seedPart(ctx, services)
}

/** Moves the demo's reports and plays along with the clock. Otherwise all terminals would be offline a quarter of an hour after the start. */
export const keepDemoTerminalsOnline: Job = {
  name: 'terminals.keepDemoOnline',
  cron: '*/5 * * * *',
  async work(ctx) {
    await ctx.query(sql`
      update terminals.terminal set seen_at = seen_at + (select ${ctx.now} - max(seen_at) from terminals.terminal where lineup_version = ${demoVersion})
      where lineup_version = ${demoVersion}`)
    await addPlays(ctx, 1)
  },
}
