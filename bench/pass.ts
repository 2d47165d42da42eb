/**
 * `npm run bench -- pass`: measures offline verification of activity passes in a real browser. Verifies presentations of 20,000 holders
 * against three full status lists, alternating with a baseline that checks only the signatures. Prints Markdown.
 */
import { fileURLToPath } from 'node:url'
import { decode, encode, Tagged } from 'cborg'
import type { Page } from 'playwright-core'
import { build } from 'vite'
import {
  contentOf,
  fromBase45,
  mostStatuses,
  type openTrust,
  packTrust,
  present,
  signIssuers,
  signPass,
  signStatuses,
  type Trust,
  type verify,
} from '#pass'
import { content, issuerEntry, later, now, randomStatuses, roots, signerOf } from '#pass/example'
import { launchBrowser } from '../web/e2e/browser.ts'
import { median } from './comparison.ts'
import { describeMachine, formatNumber, formatTable, formatRatio } from './table.ts'

const presentations = 20_000
/** Presentations per batch. Full verification and the baseline alternate by batch. */
const batchSize = 1000
/** CPU throttling factor that imitates a slow phone. */
const cpuThrottling = 4
const throttledBatches = 2
const origin = 'http://localhost'
const ecdsa = { name: 'ECDSA', namedCurve: 'P-256' } as const

/** One presentation: the QR code's text, and its raw signatures for the baseline. */
interface Presentation {
  text: string
  holder: JsonWebKey
  /** Signed bytes and signature in base64, first of the pass and then of the holder proof. */
  bare: [string, string, string, string]
}

const base64 = (bytes: Uint8Array) => Buffer.from(bytes).toString('base64')

function extractSignature(signed: Uint8Array, context: Uint8Array): [string, string] {
  const { value } = decode(signed, { useMaps: true, tags: Tagged.preserve(18) }) as Tagged
  const [head, , payload, signature] = value as [Uint8Array, unknown, Uint8Array, Uint8Array]
  return [base64(encode(['Signature1', head, context, payload])), base64(signature)]
}

async function createPresentation(index: number, places: readonly number[]): Promise<Presentation> {
  const { privateKey, publicKey } = await crypto.subtle.generateKey(ecdsa, true, ['sign', 'verify'])
  const holder = await crypto.subtle.exportKey('jwk', publicKey)
  const list = index % 3
  const status = { uri: `ygl:53:${list}`, index: places[list] ?? 0 }
  const pass = await signPass({ ...content, copyId: crypto.randomUUID(), holder, status }, await signerOf('issuer'))
  const text = await present(pass, privateKey, later(-5))
  const [, proof] = decode(fromBase45(text.slice(5))) as [Uint8Array, Uint8Array]
  const context = Buffer.concat([Buffer.from('YGL2:'), pass])
  return {
    text,
    holder: contentOf(pass).holder ?? holder,
    bare: [...extractSignature(pass, new Uint8Array()), ...extractSignature(proof, context)],
  }
}

/** Bundles the pass library into one browser script. */
async function bundlePassLibrary(): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      minify: true,
      target: 'es2022',
      lib: { entry: fileURLToPath(new URL('../pass/index.ts', import.meta.url)), formats: ['iife'], name: 'pass' },
    },
  })
  const [first] = Array.isArray(built) ? built : [built]
  if (first === undefined || !('output' in first)) throw new Error('nothing was built')
  return first.output[0].code
}

/** The functions of the pass library that the page uses. */
interface Library {
  openTrust: typeof openTrust
  verify: typeof verify
}

interface BatchTiming {
  /** Milliseconds per presentation. */
  ours: number
  bare: number
}

/** Opens the trust bundle and fetches the presentations in the page. Returns the time to open the bundle, in milliseconds. */
const preparePage = (page: Page) =>
  page.evaluate(async () => {
    const here = globalThis as unknown as {
      pass: Library
      trust: unknown
      shown: Presentation[]
      issuer: CryptoKey
      bare: unknown[]
    }
    const bytes = new Uint8Array(await (await fetch('/trust')).arrayBuffer())
    const began = performance.now()
    const trust = await here.pass.openTrust(bytes)
    const opened = performance.now() - began
    here.trust = trust
    here.shown = (await (await fetch('/shown')).json()) as Presentation[]
    const keyOf = (jwk: JsonWebKey) => crypto.subtle.importKey('jwk', jwk, { name: 'ECDSA', namedCurve: 'P-256' }, false, ['verify'])
    here.issuer = await keyOf(trust.issuers[0]?.publicKey ?? {})
    const bytesOf = (text: string) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0))
    here.bare = await Promise.all(here.shown.map(async ({ holder, bare }) => ({ key: await keyOf(holder), parts: bare.map(bytesOf) })))
    return opened
  })

/** Verifies `count` presentations in sequence in the page, then only their signatures. */
const verifyBatch = (page: Page, from: number, count: number, at: number): Promise<BatchTiming> =>
  page.evaluate(
    async ([first, many, time]) => {
      type Bare = { key: CryptoKey; parts: [BufferSource, BufferSource, BufferSource, BufferSource] }
      const { pass, trust, shown, issuer, bare } = globalThis as unknown as {
        pass: Library
        trust: Trust
        shown: Presentation[]
        issuer: CryptoKey
        bare: Bare[]
      }
      const moment = new Date(time)
      const began = performance.now()
      for (const { text } of shown.slice(first, first + many)) {
        const { outcome } = await pass.verify(text, trust, moment)
        if (outcome !== 'VALID') throw new Error(outcome)
      }
      const between = performance.now()
      const how = { name: 'ECDSA', hash: 'SHA-256' }
      for (const { key, parts } of bare.slice(first, first + many)) {
        const both =
          (await crypto.subtle.verify(how, issuer, parts[1], parts[0])) && (await crypto.subtle.verify(how, key, parts[3], parts[2]))
        if (!both) throw new Error('a baseline signature is invalid')
      }
      const ended = performance.now()
      return { ours: (between - began) / many, bare: (ended - between) / many }
    },
    [from, count, at] as const,
  )

const root = await signerOf('root')
const signed = { issuedAt: later(-3600), expiresAt: later(3 * 86_400) }
const lists = [0, 1, 2].map((n) => randomStatuses(0.05, 53 + n, mostStatuses))
const trust = packTrust({
  roots,
  issuers: [await signIssuers({ uri: 'ygl:53:issuers', ...signed, issuers: [await issuerEntry('issuer')] }, root)],
  statuses: await Promise.all(lists.map((statuses, n) => signStatuses({ uri: `ygl:53:${n}`, ...signed, statuses }, root))),
})
const statusIndexes = lists.map((statuses) => statuses.lastIndexOf(0))
const shown: Presentation[] = []
for (let index = 0; index < presentations; index += 1) shown.push(await createPresentation(index, statusIndexes))

const browser = await launchBrowser()
const page = await browser.newPage()
// Pages on localhost may use Web Crypto. No server listens there: the route below responds to the browser.
const script = await bundlePassLibrary()
await page.route(`${origin}/**`, (route) => {
  const { pathname } = new URL(route.request().url())
  if (pathname === '/trust') return route.fulfill({ body: Buffer.from(trust), contentType: 'application/cbor' })
  if (pathname === '/shown') return route.fulfill({ body: JSON.stringify(shown), contentType: 'application/json' })
  return route.fulfill({ body: `<!doctype html><title>pass</title><script>${script}</script>`, contentType: 'text/html' })
})
await page.goto(origin)
const opened = await preparePage(page)
const batches: BatchTiming[] = []
for (let from = 0; from < presentations; from += batchSize) batches.push(await verifyBatch(page, from, batchSize, now.getTime()))
const session = await page.context().newCDPSession(page)
await session.send('Emulation.setCPUThrottlingRate', { rate: cpuThrottling })
const slow: BatchTiming[] = []
for (let n = 0; n < throttledBatches; n += 1) slow.push(await verifyBatch(page, n * batchSize, batchSize, now.getTime()))
await browser.close()

const formatMs = (value: number) => `${value.toFixed(2)} ms`
const row = (name: string, of: readonly BatchTiming[]) => [
  name,
  formatMs(median(of.map(({ ours }) => ours))),
  formatMs(Math.max(...of.map(({ ours }) => ours))),
  formatMs(median(of.map(({ bare }) => bare))),
  formatRatio(median(of.map(({ ours, bare }) => ours / bare))),
]
console.log(`${formatNumber(presentations)} presentations of one issuer, each of another holder. ${describeMachine()}\n`)
console.log(
  formatTable(
    ['verifying a presentation in the browser', 'median', 'slowest batch', 'its two signatures alone', 'ratio'],
    [row('this machine', batches), row(`the page’s thread ${cpuThrottling} × slower`, slow)],
  ),
)
console.log(`\nOpening the bundle with three full lists (${Math.round(trust.length / 1024)} KB): ${formatMs(opened)}.`)
