/** Measures the latency of dashboards, lists and searches across the province, with one caller and with four. */
import { openPool, sql, transact } from '#platform'
import { type LoadGenerator, type LoadResult, buildRequest, type TemplateRows } from './load.ts'
import type { RunningServer } from './server.ts'

interface ListQuery {
  name: string
  path: string
  /** Tree levels of the callers: administrators from 1 (province) to 4 (township), and 5 for branch secretaries. */
  levels: number[]
  /** Search terms, used in rotation. */
  typed?: string[]
}

const allLevels = [1, 2, 3, 4, 5]
/** Characters, pinyin and initials: rare terms, frequent terms and one without matches. */
const organisationTerms = ['金水河', '茶叶合作社', '党支部', '小学', 'jinping', 'xishan', 'jp', 'dzb', '查无此处']
export const memberTerms = ['张建', '和', 'zhangjian', 'wangxiu', 'lzq', '查无此人']

export const overviewQueries: ListQuery[] = [
  { name: 'overview of the province', path: '/organisations/{0}/overview', levels: [1] },
  { name: 'overview, prefecture to township', path: '/organisations/{0}/overview', levels: [2, 3, 4] },
]

export const listQueries: ListQuery[] = [
  { name: 'one organisation', path: '/organisations/{0}', levels: allLevels },
  { name: 'organisations: search', path: '/organisations?q={3}', levels: [1, 2, 3, 4], typed: organisationTerms },
  { name: 'members: first page', path: '/organisations/{0}/members', levels: allLevels },
  { name: 'members: search', path: '/organisations/{0}/members?q={3}', levels: allLevels, typed: memberTerms },
  { name: 'gatherings: newest', path: '/organisations/{0}/gatherings', levels: allLevels },
  {
    name: 'gatherings: theme days of a month',
    path: '/organisations/{0}/gatherings?kind=THEME_DAY&from=2026-03-01&until=2026-03-31',
    levels: allLevels,
  },
  {
    name: 'gatherings: search, a word in every fourth title',
    path: '/organisations/{0}/gatherings?q={3}',
    levels: allLevels,
    typed: ['主题党日'],
  },
  { name: 'gatherings: search, an absent word', path: '/organisations/{0}/gatherings?q={3}', levels: allLevels, typed: ['查无此会'] },
  {
    name: 'gatherings: search, a word last used a year ago',
    path: '/organisations/{0}/gatherings?q={3}',
    levels: allLevels,
    typed: ['2025-11'],
  },
]

/**
 * Measures one list after a one-second warm-up.
 * @param connections number of concurrent callers
 */
export async function measureList(
  generator: LoadGenerator,
  server: RunningServer,
  { name, template, connections, seconds }: { name: string; template: string; connections: number; seconds: number },
): Promise<LoadResult> {
  const run = (length: number, from: number) => generator.run({ port: server.port, template, connections, seconds: length, from, round: 0 })
  const result = await run(seconds, (await run(1, 0)).next)
  if (result.strange.some((answer) => !answer.startsWith('503'))) throw new Error(`${name}: ${result.strange.join('\n')}`)
  return result
}

/** @param connections number of concurrent callers */
export async function measureLists(
  generator: LoadGenerator,
  server: RunningServer,
  url: string,
  queries: readonly ListQuery[],
  connections: number,
  seconds: number,
) {
  const leaders = await listLeaders(url)
  const measured: [name: string, LoadResult][] = []
  for (const { name, path, levels, typed = [''] } of queries) {
    const rows: TemplateRows = leaders
      .filter(({ level }) => levels.includes(level))
      .flatMap(({ row }) => typed.map((text) => [...row, encodeURIComponent(text)]))
    await generator.give(rows)
    const template = buildRequest('GET', `/api${path}`, { cookie: 'yigongli={1}', 'x-device-id': '{2}' })
    measured.push([name, await measureList(generator, server, { name, template, connections, seconds })])
  }
  return measured
}

/** Returns up to three users per level, the same on every call. */
export async function listLeaders(url: string): Promise<{ level: number; row: string[] }[]> {
  const pool = openPool(url, 'owner', 1)
  try {
    return await transact(
      pool,
      (ctx) =>
        ctx.query(sql<{ level: number; row: string[] }>`
          select level, array[organisation_id::text, token, account_id::text] as row from (
            select l.*, length(o.path) - length(replace(o.path, '/', '')) as level,
              row_number() over (partition by length(o.path) - length(replace(o.path, '/', '')) order by md5(o.id::text)) as n
            from bench.leader l join organisations.organisation o on o.id = l.organisation_id where l.role <> 'RECORDER') t
          where n <= 3 order by level, n`),
      { reads: true },
    )
  } finally {
    await pool.end()
  }
}
