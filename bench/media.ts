/**
 * `npm run bench -- media`: measures transcoding, upload memory, segment serving, live delay and playback on weak networks, on a real
 * server. Prints Markdown in seven to fifteen minutes. Needs Linux, `ffmpeg`, `nginx`, `wrk` and 10 GB of free disk space.
 *   --seconds <n>  length of the video, 12 or more; default 45
 */
import { execFile } from 'node:child_process'
import { randomBytes, randomUUID } from 'node:crypto'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs, promisify } from 'node:util'
import type { Browser, Page } from 'playwright-core'
import { ladderArguments, probe } from '#modules/media/library'
import { startNginx } from '../deploy/localNginx.ts'
import { buildPages } from '../server/build.ts'
import { launchBrowser } from '../web/e2e/browser.ts'
import { median } from './comparison.ts'
import { type Installation, withInstallation } from './installation.ts'
import { freePort, residentMegabytes } from './server.ts'
import { describeMachine, formatNumber, formatRatio, formatTable } from './table.ts'

type Row = [measure: string, result: string, target: string]

const folder = await mkdtemp(join(tmpdir(), 'yigongli-media-'))
const sourcePath = join(folder, 'source.mp4')
const sourceSeconds = Number(parseArgs({ options: { seconds: { type: 'string', default: '45' } } }).values.seconds)
if (!Number.isInteger(sourceSeconds) || sourceSeconds < 12) throw new Error('--seconds: a whole number, 12 or more')
const run = (program: string, args: readonly string[]) => promisify(execFile)(program, args, { cwd: folder })
const originOf = ({ server }: Installation): string => `http://127.0.0.1:${server.port}`

/** Calls an operation below the county's path, as its administrator. */
async function call<T>(site: Installation, method: string, path: string, body?: object): Promise<T> {
  const headers = { ...site.importer, 'content-type': 'application/json' }
  const response = await fetch(`${originOf(site)}/api/organisations/${site.topId}${path}`, {
    method,
    headers,
    body: body ? JSON.stringify(body) : null,
  })
  if (!response.ok) throw new Error(`${path}: ${await response.text()}`)
  return (await response.json()) as T
}

/** Uploads `count` copies of `part` as one file, in one request. @returns the asset's id */
async function upload(site: Installation, part: Buffer, count = 1): Promise<string> {
  const id = randomUUID()
  const { uploadUrl } = await call<{ uploadUrl: string }>(site, 'PUT', `/media/${id}`, {
    title: id,
    fileName: 'a.mp4',
    bytes: part.length * count,
  })
  const headers = { ...site.importer, 'content-type': 'application/offset+octet-stream', 'upload-offset': '0' }
  const body = Readable.from(Array.from({ length: count }, () => part))
  const response = await fetch(originOf(site) + uploadUrl, { method: 'PATCH', headers, body, duplex: 'half' } as unknown as RequestInit)
  if (!response.ok) throw new Error(await response.text())
  return id
}

async function waitForTranscoding(site: Installation, id: string): Promise<void> {
  while (['QUEUED', 'TRANSCODING'].includes((await call<{ state: string }>(site, 'GET', `/media/${id}`)).state)) await pause(250)
}

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const began = performance.now()
  await work()
  return (performance.now() - began) / 1000
}

/** Compares the whole job with FFmpeg alone, encoding the same ladder. */
async function measureTranscoding(site: Installation): Promise<{ row: Row; assetId: string }> {
  const source = await probe(sourcePath, new AbortController().signal)
  const bare = await secondsOf(() => run('ffmpeg', ladderArguments(source, null)))
  const assetId = await upload(site, await readFile(sourcePath))
  const ours = await secondsOf(() => waitForTranscoding(site, assetId))
  return {
    assetId,
    row: ['transcoding', `${formatRatio(ours / bare)} (${ours.toFixed(1)} s against ${bare.toFixed(1)} s)`, '1.2 × bare FFmpeg'],
  }
}

/** Includes hashing the file. Random bytes are then refused as unreadable. */
async function measureUploadMemory(site: Installation): Promise<Row> {
  const before = residentMegabytes(site.server)
  let peak = before
  const timer = setInterval(() => (peak = Math.max(peak, residentMegabytes(site.server))), 50)
  await waitForTranscoding(site, await upload(site, randomBytes(2 ** 20), 4096))
  clearInterval(timer)
  return ['memory added by a 4 GB upload', `${peak - before} MB`, 'under 100 MB']
}

/** Requests the first 720p segment over 16 TLS connections to the supplied nginx, in alternating rounds with a plain file that has no check. */
async function measureSegments(site: Installation, assetId: string): Promise<Row> {
  const ports = { platform: site.server.port, http: await freePort(), https: await freePort() }
  const stopNginx = await startNginx(folder, {
    ports,
    changes: { '  location / {': `  location = /720p.mp4 { root ${folder}; }\n  location / {` },
  })
  const [, length, start] = (/#EXT-X-BYTERANGE:(\d+)@(\d+)/.exec(await readFile(join(folder, '720p.m3u8'), 'utf8')) ?? []).map(Number)
  const headers = { ...site.importer, range: `bytes=${start}-${Number(start) + Number(length) - 1}` }
  const rateOf = async (url: string) => {
    const { stdout } = await run('wrk', [
      '-t1',
      '-c16',
      '-d4s',
      ...Object.entries(headers).flatMap((header) => ['-H', header.join(': ')]),
      url,
    ])
    if (stdout.includes('Non-2xx')) throw new Error(stdout)
    return Number(/Requests\/sec:\s+([\d.]+)/.exec(stdout)?.[1])
  }
  const [ours, theirs]: [number[], number[]] = [[], []]
  try {
    for (let round = 0; round < 3; round += 1) {
      ours.push(await rateOf(`https://127.0.0.1:${ports.https}/api/media/${assetId}/files/720p.mp4`))
      theirs.push(await rateOf(`https://127.0.0.1:${ports.https}/720p.mp4`))
    }
  } finally {
    await stopNginx()
  }
  const rates = `${formatNumber(median(ours))} against ${formatNumber(median(theirs))} a second, ${formatNumber(Number(length) / 1000)} KB each`
  return ['segments', `${formatRatio(median(ours) / median(theirs))} (${rates})`, '0.8 × nginx']
}

/** Opens the list of broadcasts on a phone with a limited network, and taps the broadcast three seconds later. @returns once the picture moves */
async function watch(browser: Browser, site: Installation, kilobits: number): Promise<{ page: Page; firstFrameSeconds: number }> {
  const page = await browser.newPage({ viewport: { width: 360, height: 780 }, locale: 'zh-CN', serviceWorkers: 'block' })
  page.setDefaultTimeout(120_000)
  const network = { offline: false, latency: 50, downloadThroughput: kilobits * 125, uploadThroughput: kilobits * 125 }
  await (await page.context().newCDPSession(page)).send('Network.emulateNetworkConditions', network)
  await page.goto(`${originOf(site)}/live`)
  const link = page.getByRole('link', { name: /测试直播/ })
  await link.waitFor()
  await pause(3000)
  const firstFrameSeconds = await secondsOf(async () => {
    await link.click()
    await page.waitForFunction(() => (document.querySelector('video')?.readyState ?? 0) >= 2, null, { polling: 20 })
  })
  await page.locator('video').evaluate((video: HTMLVideoElement) => Object.assign(video, { muted: true }).play())
  return { page, firstFrameSeconds }
}

/** Sends the source by RTMP in real time, and then plays its replay on weak networks. */
async function measurePlayback(site: Installation, browser: Browser): Promise<Row[]> {
  const id = randomUUID()
  const times = { startsAt: new Date().toISOString(), endsAt: new Date(Date.now() + 3_600_000).toISOString() }
  await call(site, 'PUT', `/broadcasts/${id}`, { title: '测试直播', speaker: '-', audience: 'PUBLIC', ...times })
  const { serverUrl, streamKey } = await call<Record<string, string>>(site, 'POST', `/broadcasts/${id}/stream-key`, {})
  const began = performance.now()
  const sending = run('ffmpeg', ['-re', '-i', sourcePath, '-c', 'copy', '-f', 'flv', `${serverUrl}/${streamKey}`])
  const live = await watch(browser, site, 10_000)
  await pause(sourceSeconds * 750 - (performance.now() - began))
  const position = await live.page.locator('video').evaluate((video: HTMLVideoElement) => video.currentTime)
  const delay = (performance.now() - began) / 1000 - position
  await Promise.all([live.page.close(), sending])
  await call(site, 'POST', `/broadcasts/${id}/end`, {})
  const hasReplay = async () =>
    (await call<{ items: { title: string; state: string }[] }>(site, 'GET', '/media')).items.some(
      ({ title, state }) => title === '测试直播' && state === 'READY',
    )
  while (!(await hasReplay())) await pause(500)

  const first = await watch(browser, site, 1000)
  await first.page.close()
  const slow = await watch(browser, site, 300)
  const stalls = await slow.page.locator('video').evaluate((video: HTMLVideoElement) => {
    let count = 0
    video.addEventListener('waiting', () => (count += 1))
    return new Promise<number>((resolve) => video.addEventListener('ended', () => resolve(count)))
  })
  return [
    ['live delay', `${delay.toFixed(1)} s`, 'under 10 s'],
    ['first frame at 1 Mbit/s, from the tap', `${first.firstFrameSeconds.toFixed(1)} s`, '2 s'],
    [`stalls in ${sourceSeconds} s at 300 kbit/s`, `${stalls} (first frame after ${slow.firstFrameSeconds.toFixed(1)} s)`, '0'],
  ]
}

try {
  // A moving picture with noise, so that every quality reaches its highest bit rate.
  const signal = `-f lavfi -i testsrc2=s=1280x720:r=25,noise=alls=6:allf=t -f lavfi -i anoisesrc -t ${sourceSeconds}`
  await run('ffmpeg', `${signal} -preset ultrafast -b:v 3M -g 50 -pix_fmt yuv420p ${sourcePath}`.split(' '))
  process.env['RTMP_PORT'] = String(await freePort())
  const rows = await withInstallation(
    async (site) => {
      const { row, assetId } = await measureTranscoding(site)
      const measured = [row, await measureUploadMemory(site), await measureSegments(site, assetId)]
      const browser = await launchBrowser()
      return [...measured, ...(await measurePlayback(site, browser).finally(() => browser.close()))]
    },
    await buildPages(),
  )
  console.log(`${describeMachine()}\n\n${formatTable(['measure', 'result', 'target'], rows)}`)
} finally {
  await rm(folder, { recursive: true, force: true })
}
