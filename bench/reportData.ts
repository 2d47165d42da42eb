/**
 * Generates up to three years of a province's reports with bulk SQL, and measures list latency for offices and residents of the largest county.
 */
import { agencies, agencyId } from '#modules/directory/agencies'
import { reportCounts, reportViews } from '#contract/public-services/dispatch'
import { type Context, sql } from '#platform'
import { categories } from '#procedures/reports'
import { addMonths, dayOf } from '#rules'
import { addOfficers } from './caseload.ts'
import { measureList } from './lists.ts'
import { type LoadGenerator, buildRequest } from './load.ts'
import { bulkLoad } from './province.ts'
import type { RunningServer } from './server.ts'
import { formatMs, formatNumber, formatTable } from './table.ts'

/** 五华区, which has 8 % of all reports. `community` is its busiest community. */
const county = '530102000000'
export const community = '530102001001'
export const centre = agencyId(county, 'ANY')
const [unit, idleUnit, province] = [agencyId(county, 'URBAN'), agencyId(county, 'MARKET'), agencyId('530000000000', 'ANY')]

/**
 * Generates the reports unless some exist. All reports of the last ten days are open, and 1 % of the older ones.
 * @param months length of the history; 36 months have five million reports
 * @returns whether reports were generated
 */
export async function buildReports(ctx: Context, dataDir: string, months: number): Promise<boolean> {
  if ((await ctx.find(sql`select from reports.report limit 1`)) !== undefined) return false
  const count = Math.round((5_000_000 * months) / 36)
  if ((await ctx.find(sql`select from agencies.agency limit 1`)) === undefined) await agencies.seed?.(ctx, {} as never)
  await addOfficers(ctx, dataDir, [centre, unit, idleUnit, province])
  // Raising a random number to a power favours the first county: (1 / 129) ^ (1 / 1.92) is 8 %.
  await ctx.query(sql`select setseed(0.18)`)
  const reports = sql`
    with place as materialized (
      select code, left(code, 6) as county, dense_rank() over (order by left(code, 6))::int - 1 as c,
        row_number() over (partition by left(code, 6) order by code)::int - 1 as v from areas.area where level = 'VILLAGE'),
    drawn as materialized (
      select g, floor(random() ^ 1.92 * 129)::int as c, random() ^ 1.5 as v, 1 + floor(random() ^ 2 * ${categories.length})::int as kind, random() as luck,
        (${count}::int - g) * 1095.0::float8 / 5000000 as days from generate_series(1, ${count}::int) g),
    lived as materialized (
      select g, c, floor(v * (select array_agg(n order by c) from (select c, count(*) as n from place group by c) s)[c + 1])::int as v, kind, luck,
        platform.now() - days * interval '1 day' as at, days < 10 or luck < 0.01 as is_open, days < 180 or luck < 0.01 as has_spot,
        (${categories.map((each) => each.unit)}::text[])[kind] as unit,
        case when days < 1 then 'NEW' when days < 5 or luck < 0.01 then 'ASSIGNED' when days < 10 then 'FIXED'
          when luck < 0.08 then 'DUPLICATE' when luck < 0.5 then 'UNCONFIRMED' else 'CONFIRMED' end as state,
        (${categories.map(({ words, opens }) => `${words.zh}，${opens}`)}::text[])[kind] || '，已经' || g % 30 || '天了，老人小孩路过很不方便，请尽快来看看'
          || case when random() < 0.00005 then '，还有马蜂窝' else '' end as words, array[102.7 + random() / 100, 25 + random() / 100] as spot from drawn)
    insert into reports.report (county, id, number, area_code, category, ownership, source, words, address, spot, photo_hash, made_at, moved_at, state, is_open,
      entries, holder_id, due_at, unit, unit_id, answer_by, answered_at, handovers, reopened, solved, verdict, repeats, shown_area, shown_spot, summary)
    select p.county, gen_random_uuid(), p.county || to_char(at, 'YYMM') || lpad(g::text, 7, '0'), p.code, (${categories.map(({ code }) => code)}::text[])[kind],
      'PUBLIC', 'PHONE', words, chr(19968 + g % 900) || '园路' || g % 199 || '号门口', case when has_spot then spot end, sha256(int4send(g)), at, at, state, is_open, 4,
      case state when 'NEW' then c.agency_id when 'ASSIGNED' then u.agency_id end, case when is_open then at + interval '3 days' end,
      case when u.agency_id is not null then unit end, u.agency_id, at + interval '3 days', case when state not in ('NEW', 'ASSIGNED') then at + luck * interval '80 hours' end,
      (g % 4 = 0)::int, g % 31 = 0, nullif(state = 'CONFIRMED', false), case when state = 'CONFIRMED' then 'GOOD' end, (g % 23 = 0)::int, p.code, spot,
      case when g % 3 = 0 then words else '' end
    from lived l join place p using (c, v) join agencies.charge c on c.area_code = p.county || '000000' and c.matter = 'ANY'
    left join agencies.charge u on state not in ('NEW', 'DUPLICATE') and u.matter = replace(unit, 'TOWNSHIP', 'ANY')
      and u.area_code = rpad(left(p.code, case unit when 'TOWNSHIP' then 9 else 6 end), 12, '0') order by g`
  await bulkLoad(ctx, 'reports.report', () => ctx.query(reports))
  await ctx.query(sql`delete from reports.report r using cases.case k where (k.county, k.number) = (r.county, r.number)`)
  // Without statistics for these tables, the planner scans all offices for each report.
  await ctx.query(sql`analyze reports.report, agencies.agency, agencies.charge`)
  const received = sql`reports.report r join agencies.charge c on c.area_code = r.county || '000000' and c.matter = 'ANY'`
  await bulkLoad(ctx, 'cases.case', async () => {
    await ctx.query(sql`
      insert into cases.case (county, id, number, procedure, version, state, area_code, received_by, opened_on, closed_on, entries)
      select county, id, number, 'report', 1, state, r.area_code, c.agency_id, made_at, case when not is_open then made_at end, entries from ${received}`)
    await ctx.query(sql`
      insert into cases.turn (county, id, case_id, side, node_id, path, since, due_on, done_on)
      select r.county, uuidv7(), r.id, t.side, g.id, g.path, made_at, due_at, case when g.id is distinct from holder_id then made_at end
      from ${received} cross join lateral (values ('centre', c.agency_id), ('unit', r.unit_id)) t(side, node_id) join agencies.agency g on g.id = t.node_id`)
  })
  return true
}

/** Request headers of each office's officer, by office id. */
export type OfficerHeaders = Record<string, Record<string, string>>

/** @returns the officers, all villages, and a report three quarters down the largest county's list */
export const readSamples = (ctx: Context) =>
  ctx.get(sql<{ officers: OfficerHeaders; villages: string[]; id: string; number: string; madeAt: string }>`
    select (select json_object_agg(node_id, json_build_object('cookie', 'yigongli=' || token, 'x-device-id', id)) from bench.officer) as officers,
      array(select code from areas.area where level = 'VILLAGE') as villages, id, number, made_at
    from reports.report where county = ${county.slice(0, 6)}
      and made_at < (select platform.now() - (platform.now() - min(made_at)) * 0.75 from reports.report where county = ${county.slice(0, 6)})
    order by made_at desc limit 1`)

export type ReportSamples = Awaited<ReturnType<typeof readSamples>>

function buildQueries({ officers, ...old }: ReportSamples): [name: string, template: string][] {
  const month = addMonths(dayOf(new Date()), -1).slice(0, 7)
  const at = (office: string, path: string) => buildRequest('GET', encodeURI(`/api/organisations/${office}/${path}`), officers[office])
  const list = (query: string, office = centre) => at(office, `reports?view=${query}`)
  const anonymousHeaders = { 'x-forwarded-for': '10.0.0.{1}' }
  const publicList = (query: string) => buildRequest('GET', `/api/reports?limit=200&area=${query}`, anonymousHeaders)
  const township = `${community.slice(0, 9)}000`
  return Object.entries({
    ...Object.fromEntries(reportViews.map((view) => [`centre: ${view}`, list(view)])),
    'centre: lists behind the monthly statistics': list(`COUNT&month=${month}`).replace('COUNT', '{0}'),
    'centre: a township': list(`all&area=${township}`),
    'centre: the rarest category in a community': list(`all&area=${community}&category=E0699`),
    'centre: a category without reports': list('all&category=E0698'),
    'centre: a page three quarters back': list(`all&cursor=${old.madeAt.replace('Z', '000Z')}~${old.id}`),
    ...Object.fromEntries(reportViews.map((view) => [`largest unit: ${view}`, list(view, unit)])),
    'a unit without reports: open': list('open', idleUnit),
    'map: 200 open ones': list('open&limit=200'),
    'public map: 200 of the county': publicList(county),
    'public map: 200 open ones of a category': publicList(`${county}&open=true&category=E0699`),
    'public map: a category without reports': publicList(`${county}&category=E0698`),
    'public map: a page three quarters back': publicList(`${county}&cursor=${old.id}`),
    'public map: 200 of a township': publicList(township),
    'public map: 200 of a community': publicList(community),
    'feed of the county': buildRequest('GET', `/feeds/reports/${county}.rss`, anonymousHeaders),
    surroundings: buildRequest('POST', '/api/report-surroundings', anonymousHeaders, { areaCode: community, spot: [102.705, 25.005] }),
    'search: a common word': list('all&q=垃圾'),
    'search: a phrase that is in all': list('all&q=老人小孩'),
    'search: a street, one in 900': list('all&q=丁园路'),
    'search: one absent character': list('all&q=碟'),
    'search: a word of one in 20,000': list('all&q=马蜂窝'),
    'search: an absent word': list('all&q=飞碟'),
    'search: two common words that never occur together': list('all&q=垃圾 路灯'),
    'search: an absent word in a township': list(`all&q=飞碟&area=${township}`),
    'search: an absent word at the largest unit': list('all&q=飞碟', unit),
    'search: a number': list(`all&q=${old.number}`),
    'monthly statistics: county': at(centre, `report-numbers?month=${month}`),
    'monthly statistics: province': at(province, `report-numbers?month=${month}`),
  })
}

/**
 * Measures each query with one caller. Slow queries run longer, to collect enough samples.
 * @returns Markdown
 */
export async function measureReportLists(generator: LoadGenerator, server: RunningServer, samples: ReportSamples): Promise<string> {
  await generator.give(reportCounts.map((view, n) => [view, String(n)]))
  const rows = []
  for (const [name, template] of buildQueries(samples)) {
    const measure = (seconds: number) => measureList(generator, server, { name, template, connections: 1, seconds })
    const first = await measure(1)
    const { ok, p50, p95, worst } = first.ok >= 20 ? first : await measure(Math.min(15, first.p50 / 25))
    rows.push([name, formatNumber(ok), ...[p50, p95, worst].map(formatMs)])
  }
  return formatTable(['one caller', 'responses', 'p50', 'p95', 'worst'], rows)
}
