/**
 * `npm run bench -- boards`: on a generated province and a real server, times the opening of each board and the way from a commit to 200
 * walls, then rotates a wall in a real browser through 72 hours. Prints Markdown.
 *   --size <name>  full, medium (all branches, a fifth of the members) or small (a hundredth)
 *   --hours <n>    simulated hours of rotation; 0 skips it
 *   --seconds <n>  simulated seconds per board
 */
import { randomBytes, randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { boardKeys, getBoard } from '#contract/command/boards'
import { putIncident } from '#contract/command/incidents'
import { agencies } from '#modules/directory/agencies'
import { findNode } from '#modules/directory/organisations'
import { displayIdOf } from '#modules/media/terminals'
import {
  type App,
  type Context,
  createHookRegistry,
  insert,
  openPool,
  readKeys,
  rebuildProjection,
  sql,
  transact,
  withHooks,
} from '#platform'
import { buildPages } from '../server/build.ts'
import { modules } from '../server/modules.ts'
import { registerMembers } from '../server/test/drivers/membership.ts'
import { signInAs } from '../server/test/harness/person.ts'
import { followWallStream, type WallStream } from '../server/test/drivers/wallStream.ts'
import { launchBrowser } from '../web/e2e/browser.ts'
import { call } from './api.ts'
import { createBenchEnvironment } from './environment.ts'
import { type Headers, openApp } from './installation.ts'
import { buildProvince } from './province.ts'
import { type RunningServer, startServer } from './server.ts'
import { describeMachine, formatMs, formatNumber, formatRatio, formatTable } from './table.ts'

type Row = [measure: string, result: string, target: string]

const { values: options } = parseArgs({
  options: {
    size: { type: 'string', default: 'full' },
    hours: { type: 'string', default: '72' },
    seconds: { type: 'string', default: '120' },
  },
})
const size = {
  small: { branches: 1500, members: 23_000, gatherings: 50_000 },
  medium: { branches: 148_880, members: 460_000, gatherings: 500_000 },
  full: { branches: 148_880, members: 2_300_000, gatherings: 5_000_000 },
}[options.size]
if (size === undefined) throw new Error('--size must be small, medium or full')
const [wallCount, commitCount, hours, rotationSeconds] = [200, 11, Number(options.hours), Number(options.seconds)]
const boards = boardKeys.filter((key) => key !== 'analyses')

const environment = await createBenchEnvironment()
let app: App
const within = <T>(work: (ctx: Context) => Promise<T>) => transact(app.jobsPool, work)

async function signIn(role: 'ORG_DEPARTMENT' | 'BRANCH_SECRETARY', id: string) {
  const node = await within((ctx) => findNode(ctx, id))
  if (node === undefined) throw new Error(`no organisation ${id}`)
  return { node, person: await signInAs(app, { role, node }) }
}

/** Stores a wall directly, because pairing 200 by code would only test the rate limit. @returns its secret */
async function addWall(unitId: string, board: string | null): Promise<string> {
  const secret = randomBytes(32).toString('hex')
  const times = { pairedAt: new Date(), steeredAt: new Date(), seenAt: new Date() }
  await within((ctx) =>
    ctx.query(insert('boards.wall', { id: displayIdOf(secret), unitId, name: '大屏', board, seconds: rotationSeconds, ...times })),
  )
  return secret
}

/** The first opening starts the analytics build, which then competes with the later ones. */
async function measureOpening(server: RunningServer, headers: Headers): Promise<Row[]> {
  const rows: Row[] = []
  for (const board of boards) {
    const times: string[] = []
    for (let n = 0; n < 2; n++) {
      const start = performance.now()
      await call(server, headers, getBoard, { params: {}, query: { board } })
      times.push(formatMs(performance.now() - start))
    }
    rows.push([`open the province's board \`${board}\`, first and second time`, times.join(', '), '1 s'])
  }
  return rows
}

/** Each local committee has a wall, and the province has the rest. All changes are in one county. */
async function measureCommits(server: RunningServer, headers: Headers, topId: string): Promise<Row[]> {
  const branch = await within((ctx) =>
    ctx.get(
      sql<{
        id: string
        path: string
        areaCode: string
      }>`select id, path, area_code from organisations.organisation where kind = 'BRANCH' limit 1`,
    ),
  )
  const committees = await within((ctx) =>
    ctx.query(sql<{ id: string; path: string }>`select id, path from organisations.organisation where kind = 'LOCAL_COMMITTEE'`),
  )
  let onEvent = () => {}
  const walls: { stream: WallStream; isAffected: boolean }[] = []
  for (let n = 0; n < wallCount; n++) {
    const { id, path } = committees[n] ?? { id: topId, path: '' }
    const stream = followWallStream(`http://127.0.0.1:${server.port}`, await addWall(id, 'overview'), () => onEvent())
    walls.push({ stream, isAffected: branch.path.startsWith(path) })
  }
  const waitForAll = (streams: readonly WallStream[], isShown: (stream: WallStream) => boolean) =>
    new Promise<void>((resolve) => {
      onEvent = () => void (streams.every(isShown) && resolve())
      onEvent()
    })
  await waitForAll(
    walls.map(({ stream }) => stream),
    ({ board }) => board?.charts.every(({ isPending }) => !isPending) === true,
  )
  const affected = walls.flatMap(({ stream, isAffected }) => (isAffected ? [stream] : []))
  const secretary = await signIn('BRANCH_SECRETARY', branch.id)
  const changes: Record<string, () => Promise<(stream: WallStream) => boolean>> = {
    async 'an incident’s alarm'() {
      const params = { incidentId: randomUUID() }
      await call(server, headers, putIncident, { params, body: { title: '山洪', level: 'II', areaCode: branch.areaCode } })
      return ({ alarms }) => alarms?.items.some(({ id }) => id === params.incidentId) === true
    },
    async 'a new member’s count'() {
      const before = new Map(affected.map((stream) => [stream, stream.board?.figures[0]?.value]))
      await registerMembers(secretary.person, secretary.node, 1)
      return (stream) => stream.board?.figures[0]?.value !== before.get(stream)
    },
  }
  const rows: Row[] = []
  for (const [name, commit] of Object.entries(changes)) {
    const times: number[] = []
    for (let n = 0; n < commitCount; n++) {
      await pause(1000 + Math.random() * 1000)
      const isShown = await commit()
      const start = performance.now()
      await waitForAll(affected, isShown)
      times.push(performance.now() - start)
    }
    const sorted = times.toSorted((a, b) => a - b)
    const result = [sorted[Math.floor(commitCount / 2)], sorted.at(-1)].map((each) => formatMs(each ?? 0)).join(', ')
    rows.push([
      `${name}, from its commit to the last of ${affected.length} walls with ${wallCount} open: median and slowest`,
      result,
      '1 s',
    ])
  }
  for (const { stream } of walls) stream.close()
  return rows
}

/** Moves the start of the rotation back by one board at a time. The first fifth of the run warms the page up. */
async function measureHeap(server: RunningServer, topId: string): Promise<Row> {
  const secret = await addWall(topId, null)
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage({ viewport: { width: 1920, height: 1080 }, locale: 'zh-CN' })
    await page.addInitScript((value) => localStorage.setItem('yigongli.wall', value), secret)
    await page.goto(`http://127.0.0.1:${server.port}/screen/wall`)
    const session = await page.context().newCDPSession(page)
    let turn = 0
    async function heapAfter(turns: number): Promise<number> {
      for (const last = turn + turns; turn < last; turn++) {
        const steeredAt = new Date(Date.now() - turn * rotationSeconds * 1000)
        await within((ctx) => ctx.query(sql`update boards.wall set steered_at = ${steeredAt} where id = ${displayIdOf(secret)}`))
        // Unlike a locator, this leaves no handles in the page's heap.
        while (!(await page.evaluate(`document.querySelector('[data-board=${boards[turn % boards.length]}]') !== null`))) await pause(20)
      }
      await pause(500)
      await session.send('HeapProfiler.collectGarbage')
      return (await session.send('Runtime.getHeapUsage')).usedSize / 2 ** 20
    }
    const rounds = Math.ceil((hours * 3600) / rotationSeconds / boards.length)
    const [warm, last] = [await heapAfter(Math.ceil(rounds / 5) * boards.length), await heapAfter(rounds * boards.length)]
    const result = `${formatRatio(last / warm)} (${warm.toFixed(1)} to ${last.toFixed(1)} MB)`
    return [`a wall's heap over ${hours} h of rotation (${formatNumber(rounds * boards.length)} boards)`, result, 'flat']
  } finally {
    await browser.close()
  }
}

try {
  readKeys(undefined, environment.dataDir)
  await buildProvince(environment.url, size)
  const owner = withHooks(openPool(environment.url, 'owner', 1, 3_600_000), createHookRegistry(modules))
  await transact(owner, async (ctx) => {
    // The tables were analysed while empty, so the planner would choose nested loops.
    await ctx.query(sql`set local enable_nestloop = off`)
    await agencies.seed?.(ctx, {} as never)
  })
  app = await openApp(environment)
  for (const projection of app.projections.filter(({ name }) => name === 'overview.rollups')) await rebuildProjection(owner, projection)
  await transact(owner, (ctx) => ctx.query(sql`analyze`))
  await owner.end()
  const top = await within((ctx) => ctx.get(sql<{ id: string }>`select id from organisations.organisation where parent_id is null`))
  const { headers } = (await signIn('ORG_DEPARTMENT', top.id)).person
  const server = await startServer(environment.dataDir, environment.url, { dist: await buildPages() })
  try {
    const rows: Row[] = []
    for (const measure of [
      () => measureOpening(server, headers),
      () => measureCommits(server, headers, top.id),
      async () => (hours === 0 ? [] : [await measureHeap(server, top.id)]),
    ]) {
      const results = await measure()
      // A full run is long, so each part reports as it ends.
      for (const row of results) console.error(row.join(' | '))
      rows.push(...results)
    }
    console.log(`${describeMachine()}\n\n${formatTable(['measure', 'result', 'target'], rows)}`)
  } finally {
    await server.stop()
    await app.close()
  }
} finally {
  await environment.close()
}
