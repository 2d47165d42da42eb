/**
 * Harness for video tests and benchmarks: the video engine without the app, and minimal pages in Chromium with fake devices. `ENGINE=janus`
 * uses a real Janus.
 */
import { createHmac, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { pino } from 'pino'
import type { Browser, Page } from 'playwright-core'
import { build, type Rolldown } from 'vite'
import { Video, type VideoEvent, type VideoSettings } from '#video'
import { pageHeaders } from '../../../server/staticPages.ts'
import { launchBrowser } from '../browser.ts'
import { startJanus } from './janus.ts'
import type { Relay } from './relay.ts'

/** Generates two seconds of continuous voice-like audio as WAV. The default fake microphone only beeps, and silence is not transmitted. */
function createVoiceWav(): Buffer {
  const [rate, samples] = [48_000, 96_000]
  const wav = Buffer.alloc(44 + 2 * samples)
  wav.write('RIFF    WAVEfmt                     data')
  for (const [at, value] of [
    [4, wav.length - 8],
    [16, 16],
    [20, 0x10001],
    [24, rate],
    [28, 2 * rate],
    [32, 0x100002],
    [40, 2 * samples],
  ] as const)
    wav.writeUInt32LE(value, at)
  for (let i = 0; i < samples; i++) {
    const angle = (2 * Math.PI * i) / rate
    const phase = 180 * angle + 20 * Math.sin(3 * angle)
    const tone = [1, 2, 3, 5, 8].reduce((sum, n) => sum + Math.sin(n * phase) / n, 0)
    wav.writeInt16LE(Math.round(6000 * tone * (1.2 + Math.sin(4 * angle))), 44 + 2 * i)
  }
  return wav
}

async function buildPage(): Promise<string> {
  const lib = { entry: join(import.meta.dirname, 'page.ts'), formats: ['es' as const] }
  const built = await build({ configFile: false, logLevel: 'error', publicDir: false, build: { write: false, minify: false, lib } })
  return (built as Rolldown.RolldownOutput[])[0]?.output[0].code ?? ''
}

export type VideoHarness = Awaited<ReturnType<typeof createVideoHarness>>

export async function createVideoHarness(settings: VideoSettings = {}) {
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-video-'))
  const janus = process.env['ENGINE'] === 'janus' ? await startJanus(join(folder, 'janus')) : undefined
  const [script] = await Promise.all([buildPage(), writeFile(join(folder, 'voice.wav'), createVoiceWav())])
  const key = randomUUID()
  const sign = (text: string) => createHmac('sha256', key).update(text).digest()
  const video = new Video({
    folder,
    sign,
    log: pino({ level: process.env['LOG_LEVEL'] ?? 'error' }),
    settings: { ...settings, janus: janus?.settings },
  })
  /** All engine events. A `recorded` event points to a copy of the file that lasts until `close`. */
  const events: VideoEvent[] = []
  video.listen(async (event) => {
    if (event.type !== 'recorded') return void events.push(event)
    const path = join(folder, `${event.id}.webm`)
    await copyFile(event.path, path)
    events.push({ ...event, path })
  })

  const server = createServer(async (request, response) => {
    const { pathname, searchParams: query } = new URL(request.url ?? '', 'http://here')
    const [room, person] = [query.get('room') ?? '', query.get('person') ?? '']
    if (pathname === '/grant') return response.end(video.grant({ room, person, name: person, mayPublish: !query.has('watches') }))
    if (pathname === '/page.js') return response.setHeader('content-type', 'text/javascript').end(script)
    if (pathname.endsWith('.webm'))
      return response.setHeader('content-type', 'video/webm').end(await readFile(join(folder, basename(pathname))))
    return response.writeHead(200, pageHeaders(randomUUID())).end('<!doctype html><body><script type="module" src="/page.js"></script>')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  video.serve(server, (origin) => origin === url)
  const browsers: Browser[] = []

  return {
    url,
    video,
    events,
    janus,
    /** Launches a browser with a fake camera and microphone. */
    async device(age?: 'old', flags: readonly string[] = []): Promise<Browser> {
      const browser = await launchBrowser(
        [
          '--use-fake-device-for-media-stream=fps=15',
          '--use-fake-ui-for-media-stream',
          `--use-file-for-fake-audio-capture=${join(folder, 'voice.wav')}`,
          '--autoplay-policy=no-user-gesture-required',
          ...flags,
        ],
        age,
      )
      browsers.push(browser)
      return browser
    },
    async enter(device: Browser, room: string, person: string, { watches, relay }: { watches?: true; relay?: Relay } = {}): Promise<Page> {
      const page = await device.newPage({ viewport: { width: 200, height: 200 } })
      if (relay !== undefined) await page.exposeFunction('portTo', (host: string, port: number) => relay.portTo(host, port))
      await page.goto(`${url}/?room=${room}&person=${person}${watches === true ? '&watches' : ''}`)
      return page
    },
    /** Kills the media server process. Janus is restarted here, as a service manager would do. */
    async killMedia(): Promise<void> {
      if (janus === undefined) return void process.kill(video.pid ?? NaN, 'SIGKILL')
      await janus.kill()
      await janus.start()
    },
    async close(): Promise<void> {
      await Promise.all(browsers.map((browser) => browser.close()))
      await video.stop()
      await janus?.kill()
      server.close().closeAllConnections()
      await rm(folder, { recursive: true, force: true })
    },
  }
}

export type MediaStats = Awaited<ReturnType<Window['bare']['counted']>>[string]

export const readMediaStats = (page: Page): Promise<Record<string, MediaStats>> => page.evaluate(() => window.bare.counted())

/** Returns the media statistics received from one participant since the `before` snapshot. */
export async function mediaStatsSince(page: Page, key: string, before: Record<string, MediaStats>): Promise<MediaStats> {
  const now = (await readMediaStats(page))[key]
  const delta = (of: keyof MediaStats) => (now?.[of] ?? 0) - (before[key]?.[of] ?? 0)
  const [frames, packets, lost, samples, concealed] = [
    delta('frames'),
    delta('packets'),
    delta('lost'),
    delta('samples'),
    delta('concealed'),
  ]
  return { frames, packets, lost, samples, concealed, width: now?.width ?? 0 }
}
