/** Measures members' sign-in and check-in latency while anonymous users send 200 reports per second, regardless of the responses. */
import { randomInt, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import sharp from 'sharp'
import { getSurroundings } from '#contract/public-services/reports'
import { addPasswordAccounts, passwordSignInTemplate } from './burst.ts'
import { signInTemplate } from './checkins.ts'
import { LoadGenerator, type LoadResult, buildRequest, type TemplateRows } from './load.ts'
import { median } from './comparison.ts'
import type { BenchEnvironment } from './environment.ts'
import { centre, community, type ReportSamples } from './reportData.ts'
import type { RunningServer } from './server.ts'
import type { ProjectionMonitor } from './projectionMonitor.ts'
import { sendRequest as send, openSocket } from './socket.ts'
import { formatMs, formatNumber, formatTable, formatRatio } from './table.ts'

const [seconds, reportsPerSecond] = [4, 200]

interface FloodResponse {
  status: number
  body: { code?: string; id?: string; others?: number }
}

type Address = Pick<RunningServer, 'port'>

/** Opens a socket that rejects every report unread. Sending to it shows the sender's own CPU cost, with no load on the server. */
async function openSink(): Promise<Address> {
  const refusal = 'HTTP/1.1 503 Service Unavailable\r\ncontent-length: 2\r\n\r\n{}'
  const sink = createServer((socket) => socket.unref().on('data', (sent) => sent.includes('PUT /api/') && socket.write(refusal)))
  await once(sink.listen(0, '127.0.0.1').unref(), 'listening')
  return sink.address() as AddressInfo
}

/** Idle keep-alive connections by port, as a reverse proxy would keep them. */
const idleSockets = new Map<number, Socket[]>()

/** Sends a GET, or with a body a PUT unless `method` is given. */
async function callApi(
  { port }: Address,
  path: string,
  headers: Record<string, string> = {},
  sent?: object,
  method = 'PUT',
): Promise<FloodResponse> {
  const free = idleSockets.get(port) ?? []
  idleSockets.set(port, free)
  let socket = free.pop()
  while (socket?.destroyed === true) socket = free.pop()
  socket ??= (await openSocket(port)).on('error', () => {})
  const bytes = Buffer.isBuffer(sent)
    ? Buffer.concat([
        Buffer.from(buildRequest('PUT', `/api${path}`, { ...headers, 'content-type': 'image/jpeg', 'content-length': `${sent.length}` })),
        sent,
      ])
    : buildRequest(sent ? method : 'GET', `/api${path}`, headers, sent)
  // Status 0 means that the connection closed without a response.
  const { status, body } = await send(socket.ref(), bytes).catch(() => ({ status: '0', body: '{}' }))
  free.push(socket.unref())
  if (status === '500') throw new Error(`${path}: ${body}`)
  return { status: Number(status), body: status === '503' ? {} : (JSON.parse(body) as FloodResponse['body']) }
}

const randomAddress = () => `10.${randomInt(100, 200)}.${randomInt(256)}.${randomInt(256)}`
const randomNetwork = () => ({ 'x-forwarded-for': randomAddress() })
const reportText = '桥头的垃圾堆了三天，很臭'

/** Submits a report as the phone does: it uploads the photo only after the server responds with FILE_MISSING. */
async function submitReport(server: Address, villages: string[], network = randomNetwork(), photo?: Buffer): Promise<FloodResponse> {
  const id = randomUUID()
  const body = { secret: id, what: reportText, areaCode: villages[randomInt(villages.length)], fileIds: photo ? [id] : [] }
  const put = () => callApi(server, `/report-tokens/${id}`, network, body)
  const first = await put()
  if (first.body.code !== 'FILE_MISSING') return first
  const file = await callApi(server, `/report-files/${id}`, network, photo)
  return file.status === 200 ? put() : file
}

/** Returns random send times for one run, in ms. A fixed interval would leave unrealistic, predictable gaps. */
const randomSendTimes = (perSecond: number) =>
  Array.from({ length: seconds * perSecond }, () => Math.random() * seconds * 1000).sort((a, b) => a - b)

/** @returns every response's status, and the requests accepted per second during the flood */
async function sendFlood(one: () => Promise<FloodResponse>): Promise<{ statuses: number[]; rate: number }> {
  const [began, sent] = [performance.now(), [] as Promise<FloodResponse>[]]
  let accepted = 0
  const count = (answer: FloodResponse) => ((accepted += Number(answer.status === 200)), answer)
  for (const moment of randomSendTimes(reportsPerSecond)) {
    const early = began + moment - performance.now()
    if (early > 0) await pause(early)
    sent.push(one().then(count))
  }
  if (performance.now() - began > seconds * 1050) throw new Error('the burst was sent too slowly')
  return { rate: accepted / seconds, statuses: (await Promise.all(sent)).map(({ status }) => status) }
}

/**
 * Starts member traffic in a separate process. Each `turn` continues at the row where the last one ended, and `draw` picks new send times.
 */
async function startMemberLoad({ port }: RunningServer, rows: TemplateRows, template: string, perSecond: number, round: number) {
  const generator = new LoadGenerator()
  await generator.give(rows)
  let [from, moments] = [0, randomSendTimes(perSecond)]
  async function turn(): Promise<LoadResult> {
    const measured = await generator.run({ port, template, connections: 16, seconds, from, round, perSecond, moments })
    if (measured.strange.length > 0) throw new Error(`a member was refused: ${measured.strange.join('\n')}`)
    from = measured.next
    return measured
  }
  return { generator, turn, draw: () => void (moments = randomSendTimes(perSecond)) }
}

interface ScenarioResult {
  members: LoadResult[]
  statuses: number[]
  rate: number
  /** Lag of the slowest projection at the end of the run, in seconds. */
  behind: number
}

/** Formats the median ratio with its 95 % confidence interval, which is rank-based and assumes no distribution. */
function formatMedianWithInterval(ratios: number[]): string {
  const sorted = ratios.toSorted((a, b) => a - b)
  const outside = Math.max(0, Math.floor((sorted.length - 1 - 1.96 * Math.sqrt(sorted.length)) / 2))
  return `${formatRatio(median(sorted))} (${[sorted[outside], sorted.at(-1 - outside)].map((ratio = 0) => ratio.toFixed(2)).join('–')})`
}

/**
 * Each round repeats the same member traffic in random order: without other load, with only the sender running, and during each flood.
 * @returns Markdown
 */
export async function measureFlood(
  environment: BenchEnvironment,
  server: RunningServer,
  { villages }: ReportSamples,
  callers: { rows: TemplateRows; first: number },
  settler: ProjectionMonitor,
  rounds: number,
): Promise<string> {
  const noise = { type: 'gaussian', mean: 128, sigma: 30 } as const
  const photo = await sharp({ create: { width: 1600, height: 1200, channels: 3, background: 'grey', noise } })
    .blur(1)
    .jpeg()
    .toBuffer()
  const [oneNetwork, sink] = [randomNetwork(), await openSink()]
  const secret = randomUUID()
  await callApi(server, `/report-tokens/${secret}`, randomNetwork(), { secret, what: reportText, areaCode: community })
  const { body: joined } = await callApi(server, `/report-tokens/${secret}`, { 'x-secret': secret })
  const scenario = (name: string, one?: () => Promise<FloodResponse>) => ({ name, one, turns: [] as ScenarioResult[] })
  const [quiet, again, alone] = [
    scenario('quiet'),
    scenario('quiet again'),
    scenario('the sender alone', () => submitReport(sink, villages)),
  ]
  const bursts = [
    scenario('from many networks', () => submitReport(server, villages)),
    scenario('from one network', () => submitReport(server, villages, oneNetwork)),
    scenario('from many, each asking first what is near', async () => {
      await callApi(server, getSurroundings.path, randomNetwork(), { areaCode: community }, 'POST')
      return submitReport(server, villages)
    }),
    scenario('“me too” from many', () =>
      callApi(server, `/reports/${joined.id}/others/${randomUUID()}`, randomNetwork(), { secret: randomUUID() }),
    ),
    scenario(`from many, with a photo of ${formatNumber(photo.length / 1024)} KB`, () =>
      submitReport(server, villages, randomNetwork(), photo),
    ),
  ]
  const people = (await addPasswordAccounts(environment)).map((phone) => [phone, randomUUID(), randomAddress()])
  const members = [
    await startMemberLoad(server, people, passwordSignInTemplate.replace('\r\n', '\r\nx-forwarded-for: {2}\r\n'), 11, 0),
    await startMemberLoad(server, callers.rows, signInTemplate, 100, callers.first),
  ]
  async function runScenario({ one }: typeof quiet): Promise<ScenarioResult> {
    const flooding = one === undefined ? { statuses: [], rate: 0 } : sendFlood(one)
    const measured = await Promise.all(members.map(({ turn }) => turn()))
    const behind = await settler.lag()
    const answers = await flooding
    await settler.settle()
    return { members: measured, behind, ...answers }
  }
  const all = [quiet, again, alone, ...bursts]
  const unhindered: string[] = []
  try {
    for (const each of bursts) await runScenario(each)
    for (let round = 0; round < rounds; round += 1) {
      for (const { draw } of members) draw()
      for (const left = [...all]; left.length > 0;)
        for (const each of left.splice(randomInt(left.length), 1)) each.turns.push(await runScenario(each))
    }
    for (const { one } of bursts) if (one !== undefined) unhindered.push((await sendFlood(one)).rate.toFixed(1))
  } finally {
    for (const { generator } of members) generator.stop()
  }
  const percentiles = members.flatMap((_, n) =>
    (['p50', 'p95'] as const).map((share) => (turn?: ScenarioResult) => turn?.members[n]?.[share] ?? 0),
  )
  const against = (before: typeof quiet) => (each: typeof quiet) => [
    `${each.name}, against ${before.name}`,
    ...percentiles.map((of) => formatMedianWithInterval(each.turns.map((turn, round) => of(turn) / of(before.turns[round])))),
  ]
  const latencyHeadings = ['sign-in by password, p50', 'p95', 'check-in, p50', 'p95']
  const answers = ({ turns }: typeof quiet) =>
    Object.entries(
      Object.groupBy(
        turns.flatMap(({ statuses }) => statuses),
        (status) => status,
      ),
    )
      .map(([status, those = []]) => `${status}: ${formatNumber(those.length)}`)
      .join('; ')
  return [
    formatTable(
      [`200 a second, ${rounds} rounds`, ...latencyHeadings],
      [...bursts.map(against(alone)), ...all.slice(1).map(against(quiet))],
    ),
    formatTable(
      ['', ...latencyHeadings, 'projections behind', 'answers', 'accepted a second', 'with nobody signing in'],
      all.map((each) => [
        each.name,
        ...percentiles.map((of) => formatMs(median(each.turns.map(of)))),
        formatMs(1000 * median(each.turns.map(({ behind }) => behind))),
        ...(bursts.includes(each)
          ? [
              answers(each),
              (each.turns.reduce((sum, { rate }) => sum + rate, 0) / rounds).toFixed(1),
              unhindered[bursts.indexOf(each)] ?? '',
            ]
          : ['', '', '']),
      ]),
    ),
  ].join('\n\n')
}

/**
 * Users with phone numbers join one report, sixteen at a time. Then the centre assigns the report.
 * @returns Markdown
 */
export async function measureJoining(server: RunningServer, { officers }: ReportSamples): Promise<string> {
  async function timed(path: string, headers?: Record<string, string>, sent?: object) {
    const began = performance.now()
    const { status, body } = await callApi(server, path, headers, sent)
    if (status !== 200) throw new Error(`${path}: ${JSON.stringify(body)}`)
    return { ...body, took: performance.now() - began }
  }
  const rows = []
  for (const count of [16, 10_000]) {
    const secret = randomUUID()
    const follow = () => timed(`/report-tokens/${secret}`, { 'x-secret': secret })
    await timed(`/report-tokens/${secret}`, randomNetwork(), { secret, what: reportText, areaCode: community })
    const [{ id }, began] = [await follow(), performance.now()]
    let joined = 0
    const join = async () => {
      while (joined < count)
        await timed(`/reports/${id}/others/${randomUUID()}`, randomNetwork(), {
          secret,
          reporter: { phone: `${19_910_000_000 + joined++}` },
        })
    }
    await Promise.all(Array.from({ length: 16 }, join))
    const rate = (count * 1000) / (performance.now() - began)
    const dispatch = { step: 'dispatch', answers: { category: 'E0102', ownership: 'PUBLIC' }, seen: 1 }
    const step = await timed(`/organisations/${centre}/cases/${id}/steps/${randomUUID()}`, officers[centre], dispatch)
    const { others = 0, took } = await follow()
    rows.push([...[count, others, rate].map(formatNumber), ...[step.took, took].map(formatMs)])
  }
  return formatTable(['“me too”', 'counted', 'a second', 'the next step', 'following it'], rows)
}
