/**
 * `npm run bench -- training`: imports questions, lets candidates hand in an exam, and tours a kiosk, on a real server. Prints Markdown in
 * about six minutes.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import sharp from 'sharp'
import { putHall } from '#contract/education/exhibition'
import { saveResponses } from '#contract/education/exams'
import { me } from '#contract/portal/identity'
import { putFile } from '#contract/portal/files'
import { drawPaper } from '#modules/party-life/questionbank'
import { type App, type Context, insert, sessionCookie, sql, transact } from '#platform'
import { buildPages } from '../server/build.ts'
import { buildWorkbook } from '../server/test/fixtures/workbook.ts'
import { launchBrowser } from '../web/e2e/browser.ts'
import { call, importWorkbook, secondsSince, send } from './api.ts'
import { type Headers, type Installation, openApp, withInstallation } from './installation.ts'
import { describeMachine, formatMs, formatNumber, formatRatio, formatTable } from './table.ts'

type Row = [measure: string, result: string, target: string]

const [questionCount, candidateCount, paperLength, tourCount] = [10_000, 5000, 50, 1000]

async function measureImport(site: Installation): Promise<Row> {
  const rows = Array.from({ length: questionCount }, (_, n) => [
    `第${n}题：支部党员大会一般多久召开一次？`,
    '每月',
    '每季度',
    '每半年',
    '每年',
    'B',
  ])
  const seconds = await importWorkbook(
    site,
    'questions',
    await buildWorkbook([['题干', 'A', 'B', 'C', 'D', '答案'], ...rows]),
    questionCount,
  )
  return [`import of ${formatNumber(questionCount)} questions`, `${seconds.toFixed(1)} s`, '15 s']
}

/** Inserts an exam, and a signed-in candidate with a running attempt for each place. They share 100 drawn papers. */
async function addCandidates(
  ctx: Context,
  { services: { identity } }: App,
  topId: string,
): Promise<{ attemptId: string; headers: Headers }[]> {
  const [classId, startedAt, endsAt] = [randomUUID(), ctx.now, new Date(ctx.now.getTime() + 3_600_000)]
  const sections = [{ type: 'SINGLE' as const, marks: 2, count: paperLength, questionIds: [], topic: '' }]
  const times = { opensAt: startedAt, closesAt: endsAt, keysPublicAt: endsAt, minutes: 60 }
  await ctx.query(
    insert('training.exam', {
      classId,
      organisationId: topId,
      title: '考试',
      ...times,
      maxAttempts: 1,
      passPercent: 60,
      sections,
      contentHash: Buffer.alloc(0),
    }),
  )
  const [papers, candidates] = [[] as unknown[], [] as { attemptId: string; headers: Headers }[]]
  for (let n = 0; n < candidateCount; n++) {
    const [attemptId, memberId, deviceId] = [randomUUID(), randomUUID(), randomUUID()]
    const accountId = await identity.ensureAccount(ctx, {
      id: randomUUID(),
      name: '考生',
      phone: String(19_800_000_000 + n),
      subjectId: memberId,
    })
    const questions = (papers[n % 100] ??= await drawPaper(ctx, topId, sections))
    await ctx.query(
      insert('training.attempt', { id: attemptId, classId, memberId, path: '/', number: 1, questions, fullMarks: 100, startedAt, endsAt }),
    )
    candidates.push({
      attemptId,
      headers: { cookie: `${sessionCookie}=${await identity.openSession(ctx, accountId, deviceId, 'bench')}`, 'x-device-id': deviceId },
    })
  }
  return candidates
}

/** Starts the requests evenly over `seconds`, whatever the server's speed. @returns the 95th percentile, in milliseconds */
async function measureLatency(requests: (() => Promise<Response>)[], seconds: number): Promise<number> {
  const start = performance.now()
  const times = await Promise.all(
    requests.map(async (request, n) => {
      const due = (n * seconds * 1000) / requests.length
      await pause(due)
      await (await request()).arrayBuffer()
      return performance.now() - start - due
    }),
  )
  return times.toSorted((a, b) => a - b)[Math.floor(times.length * 0.95)] ?? 0
}

/** Each hand-in carries all its answers, as after a lost connection. The baseline reads the own account at the same rate. */
async function measureHandIns({ server, topId }: Installation, app: App): Promise<Row[]> {
  const candidates = await transact(app.jobsPool, (ctx) => addCandidates(ctx, app, topId))
  const body = { handsIn: true, responses: Array.from({ length: paperLength }, (_, index) => ({ index, value: ['B'], editedAt: 0 })) }
  const reads = candidates.slice(0, candidateCount / 5).map(
    ({ headers }) =>
      () =>
        send(server, headers, me, { params: {} }),
  )
  const baseline = await measureLatency(reads, 11)
  const start = performance.now()
  const p95 = await measureLatency(
    candidates.map(
      ({ attemptId, headers }) =>
        () =>
          send(server, headers, saveResponses, { params: { attemptId }, body }),
    ),
    55,
  )
  const seconds = secondsSince(start)
  const { count } = await transact(app.jobsPool, (ctx) =>
    ctx.get(sql<{ count: number }>`select count(*)::int from training.attempt where mark = 100`),
  )
  return [
    [`${formatNumber(candidateCount)} hand-ins`, `${seconds.toFixed(1)} s, ${candidateCount - count} lost`, '60 s, none lost'],
    ['p95 of a hand-in', `${formatMs(p95)} (${formatRatio(p95 / baseline)} a read of the own account)`, '300 ms'],
  ]
}

/** Opens a hall without its reviews. */
async function addHall({ server, importer, topId }: Installation, app: App): Promise<string> {
  const [hallId, fileId] = [randomUUID(), randomUUID()]
  const picture = await sharp({ create: { width: 1600, height: 800, channels: 3, background: 'teal' } })
    .jpeg()
    .toBuffer()
  await call(server, importer, putFile, { params: { fileId }, query: { name: 'a.jpg' }, body: picture })
  const exhibits = ['PICTURE_WALL', 'TIMELINE', 'PANORAMA', 'FIGURES'].map((kind) => ({
    id: randomUUID(),
    kind,
    title: kind,
    items: [{ fileId, label: '1950' }],
    figures: ['MEMBER_COUNT'],
  }))
  await call(server, importer, putHall, { params: { organisationId: topId, hallId }, body: { title: '展厅', exhibits } })
  await transact(app.jobsPool, (ctx) => ctx.query(sql`update exhibition.hall set published = draft`))
  return hallId
}

/** Runs in the kiosk. Each tour opens every exhibit and returns to the start. */
async function tour(count: number): Promise<void> {
  for (let n = 0; n < count; n++)
    do {
      document.querySelector<HTMLElement>('.hall-tiles button, .hall-steps button:last-child')?.click()
      do await new Promise((resolve) => void setTimeout(resolve))
      while (document.querySelector('[aria-busy=true]') !== null)
    } while (document.querySelector('.hall-tiles') === null)
}

async function measureKiosk(site: Installation, app: App): Promise<Row> {
  const hallId = await addHall(site, app)
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage({ viewport: { width: 1920, height: 1080 }, locale: 'zh-CN' })
    await page.goto(`http://127.0.0.1:${site.server.port}/exhibition/kiosk/${hallId}`)
    await page.locator('.hall-tiles').waitFor()
    const session = await page.context().newCDPSession(page)
    const heapAfter = async (count: number) => {
      await page.evaluate(tour, count)
      await session.send('HeapProfiler.collectGarbage')
      return (await session.send('Runtime.getHeapUsage')).usedSize / 2 ** 20
    }
    const [warm, last] = [await heapAfter(100), await heapAfter(tourCount)]
    return [
      `kiosk's heap over ${formatNumber(tourCount)} tours`,
      `${formatRatio(last / warm)} (${warm.toFixed(1)} to ${last.toFixed(1)} MB)`,
      'flat',
    ]
  } finally {
    await browser.close()
  }
}

const rows = await withInstallation(
  async (site) => {
    const app = await openApp(site.environment)
    try {
      return [await measureImport(site), ...(await measureHandIns(site, app)), await measureKiosk(site, app)]
    } finally {
      await app.close()
    }
  },
  await buildPages(),
)
console.log(`${describeMachine()}\n\n${formatTable(['measure', 'result', 'target'], rows)}`)
