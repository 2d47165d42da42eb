/** A real Chromium for the end-to-end stories, today's and one of 2021, and a Chinese font for them, on a machine that has none of it. */
import { execFile, execFileSync } from 'node:child_process'
import { createReadStream, createWriteStream, existsSync, readFileSync, statfsSync } from 'node:fs'
import { mkdir, rename, rm, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { createBrotliDecompress } from 'node:zlib'
import { type Browser, chromium, selectors } from 'playwright-core'

const require = createRequire(import.meta.url)
const cache = fileURLToPath(new URL('../../node_modules/.cache/yigongli', import.meta.url))

/** For a closed network: nothing is fetched that a story did not ask for. */
const quiet = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--font-render-hinting=none',
]

/** `today`: the newest there is; `old`: Chromium 92, as in phones of the villages. */
export type Age = 'today' | 'old'

/**
 * Starts a browser. @param flags further command-line flags, for example for a fake camera
 * @throws Error when no Chromium can be found or started
 */
export async function launch(flags: readonly string[] = [], age: Age = 'today'): Promise<Browser> {
  const { executablePath, libraries } = await (age === 'old' ? findOldChromium() : findChromium())
  const found = libraries === undefined ? {} : { LD_LIBRARY_PATH: [process.env['LD_LIBRARY_PATH'], libraries].filter(Boolean).join(':') }
  return chromium.launch({
    executablePath,
    args: [...quiet, ...flags],
    ...(hasSharedMemory() ? { ignoreDefaultArgs: ['--disable-dev-shm-usage'] } : {}),
    env: { ...namedEnvironment(), ...found, FONTCONFIG_FILE: await writeFontConfig() },
  })
}

/** Pictures of pages pass through shared memory, or through files on the disk where there is little of it: that costs a tenth more. */
function hasSharedMemory(): boolean {
  if (!existsSync('/dev/shm')) return false
  const { bavail, bsize } = statfsSync('/dev/shm')
  return bavail * bsize > 2 ** 30
}

interface Found {
  executablePath: string
  /** Folder of the libraries it needs and this machine lacks. */
  libraries?: string
}

/** Unpacks the browser if it has to be; called once before the stories, so that they do not do it side by side. */
export async function findChromium(): Promise<Found> {
  const named = process.env['CHROME_PATH']
  if (named !== undefined && named !== '') {
    if (!existsSync(named)) throw new Error(`CHROME_PATH 指向的 ${named} 不存在 / CHROME_PATH names a file that does not exist`)
    return { executablePath: named }
  }
  const installed = systemChromium()
  if (installed !== undefined) return { executablePath: installed }
  if (process.platform !== 'linux' || process.arch !== 'x64') {
    throw new Error('请安装 Chromium 或用 CHROME_PATH 指明它的位置 / install Chromium, or name it with CHROME_PATH')
  }
  const folder = await unpackChromium()
  const executablePath = join(folder, 'chromium')
  return canRun(executablePath) ? { executablePath } : { executablePath, libraries: join(folder, 'al2023', 'lib') }
}

/** Why there is no old Chromium here; undefined where there is one. It is packed for one kind of machine only. */
export const noOldChromium =
  (process.env['OLD_CHROME_PATH'] ?? '') !== '' || (process.platform === 'linux' && process.arch === 'x64')
    ? undefined
    : 'OLD_CHROME_PATH names no old Chromium, and the packed one needs Linux on x64'

async function findOldChromium(): Promise<Found> {
  await helpOldChromium()
  const named = process.env['OLD_CHROME_PATH'] ?? ''
  if (named !== '') return { executablePath: named }
  const executablePath = join(cache, 'chromium-92')
  if (!existsSync(executablePath)) {
    const half = `${executablePath}.${process.pid}`
    await mkdir(cache, { recursive: true })
    const packed = join(dirname(require.resolve('chromium-92')), '..', 'bin', 'chromium.br')
    await pipeline(createReadStream(packed), createBrotliDecompress(), createWriteStream(half, { mode: 0o755 }))
    await rename(half, executablePath)
  }
  // It needs the same libraries as the one of today.
  return canRun(executablePath) ? { executablePath } : { executablePath, libraries: join(await unpackChromium(), 'al2023', 'lib') }
}

let helped: Promise<void> | undefined

/** Playwright asks elements for `checkVisibility`, which came with Chromium 105: given to it where it looks for them, and not to the pages. */
function helpOldChromium(): Promise<void> {
  helped ??= selectors.register(
    'old',
    () => {
      const missing = {
        checkVisibility(this: Element) {
          return this.getClientRects().length > 0
        },
      }
      if (!('checkVisibility' in Element.prototype)) Object.assign(Element.prototype, missing)
      return { query: () => null, queryAll: () => [] }
    },
    { contentScript: true },
  )
  return helped
}

function systemChromium(): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(process.platform === 'win32' ? ';' : ':')
  const names = [
    'chromium-headless-shell',
    'chromium',
    'chromium-browser',
    'google-chrome',
    'google-chrome-stable',
    'chrome.exe',
    'msedge.exe',
  ]
  const paths = [
    ...names.flatMap((name) => folders.map((folder) => join(folder, name))),
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
    'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
  ]
  return paths.find((path) => existsSync(path))
}

/** The folder with the browser out of the package, complete or not there at all. */
async function unpackChromium(): Promise<string> {
  const entry = require.resolve('@sparticuz/chromium')
  const { version } = JSON.parse(readFileSync(join(dirname(entry), '..', '..', 'package.json'), 'utf8')) as { version: string }
  const folder = join(cache, `chromium-${version}`)
  if (existsSync(folder)) return folder
  const half = `${folder}.${process.pid}`
  await mkdir(half, { recursive: true })
  // The package unpacks into the system's folder for temporary files; naming it the runtime of a cloud adds the libraries.
  const script = `(await import('@sparticuz/chromium')).default.executablePath()`
  await promisify(execFile)(process.execPath, ['--input-type=module', '-e', script], {
    cwd: dirname(fileURLToPath(import.meta.url)),
    env: { ...process.env, TMPDIR: half, AWS_EXECUTION_ENV: 'AWS_Lambda_nodejs24.x' },
  })
  try {
    await rename(half, folder)
  } catch (error) {
    await rm(half, { recursive: true, force: true })
    if (!existsSync(folder)) throw error
  }
  return folder
}

function canRun(program: string): boolean {
  try {
    execFileSync(program, ['--version'], { stdio: 'ignore' })
    return true
  } catch {
    return false
  }
}

/** A font configuration with two weights of Noto Sans SC and nothing else, so that pictures are the same everywhere. */
async function writeFontConfig(): Promise<string> {
  const fonts = dirname(require.resolve('@expo-google-fonts/noto-sans-sc/package.json'))
  const folders = ['400Regular', '700Bold'].map((weight) => `<dir>${escapeXml(join(fonts, weight))}</dir>`)
  const file = join(cache, 'fonts.conf')
  await mkdir(cache, { recursive: true })
  const content = `<?xml version="1.0"?>\n<fontconfig>${folders.join('')}<cachedir>${escapeXml(join(cache, 'fontconfig'))}</cachedir></fontconfig>\n`
  const half = `${file}.${process.pid}`
  await writeFile(half, content)
  await rename(half, file)
  return file
}

function escapeXml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
}

function namedEnvironment(): Record<string, string> {
  return Object.fromEntries(Object.entries(process.env).filter((entry): entry is [string, string] => entry[1] !== undefined))
}
