/**
 * The service workers' cache of an app's page, scripts and styles. A file is checked before it is stored and whenever it is used, because a
 * gateway can answer any address with its own page. A missing or damaged file is downloaded again. IndexedDB, with the outbox, is never
 * touched.
 */
import { isPlatformPage } from '../platformPage.ts'

/** What the build injects into a worker. */
export interface PrecacheManifest {
  /** The page's URL. */
  page: string
  /** The URL of the page's script. The page differs in each response, so this tells its build. */
  entry: string
  /** Each file's URL, and the start of its SHA-256 in hexadecimal. */
  files: Record<string, string>
  /** Differs for each build. */
  build: string
}

/** A download that receives nothing for this long has failed. */
const idleMilliseconds = 20_000
/** Leaves connections free for the open page. */
const parallelDownloads = 4

/**
 * Downloads a whole response.
 * @throws as `fetch`, also if the transfer stalls
 */
export async function download(request: RequestInfo, cache: RequestCache = 'default'): Promise<Response> {
  const controller = new AbortController()
  const startTimer = (): ReturnType<typeof setTimeout> => setTimeout(() => controller.abort(), idleMilliseconds)
  let timer = startTimer()
  try {
    const response = await fetch(request, { cache, signal: controller.signal })
    const reader = response.clone().body?.getReader()
    while ((await reader?.read())?.done === false) {
      clearTimeout(timer)
      timer = startTimer()
    }
    return response
  } finally {
    clearTimeout(timer)
  }
}

export class Precache {
  readonly #manifest: PrecacheManifest
  readonly #prefix: string
  readonly #name: string
  #repair: Promise<void> | undefined

  /** @param prefix starts the names of this app's caches */
  constructor(manifest: PrecacheManifest, prefix: string) {
    this.#manifest = manifest
    this.#prefix = prefix
    this.#name = prefix + manifest.build
  }

  has(url: string): boolean {
    return url === this.#manifest.page || url in this.#manifest.files
  }

  /**
   * Stores all files. Those of an interrupted download, and those that an earlier build shares, are not downloaded again.
   * @throws if a file is still missing
   */
  async fill(): Promise<void> {
    const queue = [...Object.keys(this.#manifest.files), this.#manifest.page]
    const cache = await caches.open(this.#name)
    const work = async (): Promise<void> => {
      for (let url = queue.pop(); url !== undefined; url = queue.pop()) {
        if (await this.#isValid(url, await cache.match(url))) continue
        const earlier = await caches.match(url)
        await cache.put(url, earlier !== undefined && (await this.#isValid(url, earlier)) ? earlier : await this.#download(url))
      }
    }
    await Promise.all(Array.from({ length: parallelDownloads }, work)).finally(() => queue.splice(0))
  }

  /** @returns the cached file, or undefined if it is missing or damaged. The cache is then repaired in the background. */
  async find(url: string): Promise<Response | undefined> {
    const stored = await (await caches.open(this.#name)).match(url)
    if (await this.#isValid(url, stored)) return stored
    this.#repair ??= this.fill()
      .catch(() => {})
      .finally(() => (this.#repair = undefined))
    return undefined
  }

  /**
   * Returns a script, style or icon from the cache, or else from the network.
   * @throws if neither has it
   */
  async get(url: string): Promise<Response> {
    return (await this.find(url)) ?? this.#download(url)
  }

  /** Repairs the cache if the browser has dropped a part of it. Resolves when any repair has ended. */
  async check(): Promise<void> {
    const stored = new Set((await (await caches.open(this.#name)).keys()).map(({ url }) => new URL(url).pathname))
    const missing = Object.keys(this.#manifest.files).find((url) => !stored.has(url))
    if (missing !== undefined) await this.find(missing)
    await this.#repair
  }

  /** Deletes the caches of earlier builds, except the latest `keep` ones. */
  async deleteOlder(keep: number): Promise<void> {
    const older = (await caches.keys()).filter((name) => name.startsWith(this.#prefix) && name !== this.#name)
    await Promise.all(older.slice(0, Math.max(0, older.length - keep)).map((name) => caches.delete(name)))
  }

  async #download(url: string): Promise<Response> {
    // The browser's own cache may hold the gateway's page too.
    for (const cache of ['default', 'reload'] as const) {
      const response = await download(url, cache)
      if (await this.#isValid(url, response)) return response
    }
    throw new Error(`${url} is not the file of this build`)
  }

  async #isValid(url: string, response: Response | undefined): Promise<boolean> {
    const { page, entry, files } = this.#manifest
    // Browsers refuse to show a stored redirect as a page.
    if (response === undefined || !response.ok || response.redirected) return false
    const bytes = await response
      .clone()
      .arrayBuffer()
      .catch(() => new ArrayBuffer(0))
    if (url === page) return isPlatformPage(response) && new TextDecoder().decode(bytes).includes(entry)
    const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))
    return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0'))
      .join('')
      .startsWith(files[url] ?? '?')
  }
}
