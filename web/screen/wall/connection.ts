/** Keeps a wall connected without a touch: it pairs, follows its stream, reconnects, and reloads the page after a new deployment. */
import { followWall, requestWallCode, type WallEvent, wallHeartbeatSeconds } from '#contract/command/walls'
import { buildApiUrl, call } from '../../shared/client.ts'
import { loadLocal, saveLocal } from '../../shared/device.ts'
import { newDisplaySecret } from '../../shared/displaySecret.ts'
import { isPlatformPage } from '../../shared/platformPage.ts'

/** A half-open connection reports no error, so this much silence ends it. */
const silenceMilliseconds = 3 * wallHeartbeatSeconds * 1000
const retryMilliseconds = 2000

export type WallUpdate = WallEvent | { type: 'code'; code: string } | { type: 'lost' }

const pause = (milliseconds: number) => new Promise((resolve) => void setTimeout(resolve, milliseconds))

const scriptsOf = (page: Document) => [...page.querySelectorAll('script[src]')].map((script) => script.getAttribute('src')).join()

/** Checks whether the server has another build of this page. Script names contain a hash of their content. */
async function isOutdated(signal: AbortSignal): Promise<boolean> {
  const response = await fetch(location.pathname, { cache: 'no-store', signal })
  // A gateway's page has other scripts too, and a reload would leave the wall on it.
  if (!isPlatformPage(response)) throw new Error(`the page answered ${response.status}`)
  // Only the scripts are parsed, because the content security policy would refuse the page's styles.
  const tags = (await response.text()).match(/<script[^>]*><\/script>/g) ?? []
  const served = scriptsOf(new DOMParser().parseFromString(tags.join(''), 'text/html'))
  return served !== '' && served !== scriptsOf(document)
}

/** Reads server-sent events until the stream ends. An EventSource could not send the secret in a header. */
async function readStream(secret: string, signal: AbortSignal, onEvent: (event: WallEvent) => void): Promise<void> {
  const response = await fetch(buildApiUrl(followWall, { query: { period: 'DEFAULT' } }), {
    headers: { 'x-secret': secret },
    credentials: 'omit',
    signal,
  })
  const reader = response.ok ? response.body?.pipeThrough(new TextDecoderStream()).getReader() : undefined
  let rest = ''
  for (let part = await reader?.read(); part?.done === false; part = await reader?.read()) {
    const lines = (rest + part.value).split('\n')
    rest = lines.pop() ?? ''
    for (const line of lines) if (line.startsWith('data: ')) onEvent(JSON.parse(line.slice('data: '.length)) as WallEvent)
  }
}

/** Shows the code or follows the stream once. @returns false if the connection was lost */
async function connectOnce(onUpdate: (update: WallUpdate) => void, stopped: AbortSignal, secret: string): Promise<boolean> {
  const attempt = new AbortController()
  const abort = () => attempt.abort()
  let watchdog = setTimeout(abort, silenceMilliseconds)
  let isUnpaired = false
  stopped.addEventListener('abort', abort)
  try {
    const { code } = await call(requestWallCode, { secret }, attempt.signal)
    if (code !== null) onUpdate({ type: 'code', code })
    else if (await isOutdated(attempt.signal)) location.reload()
    else
      await readStream(secret, attempt.signal, (event) => {
        clearTimeout(watchdog)
        watchdog = setTimeout(abort, silenceMilliseconds)
        isUnpaired = event.type === 'unpaired'
        onUpdate(event)
      })
    return code !== null || isUnpaired
  } catch {
    return false
  } finally {
    clearTimeout(watchdog)
    stopped.removeEventListener('abort', abort)
    abort()
  }
}

/** Runs until `stopped` is aborted. */
export async function keepConnected(onUpdate: (update: WallUpdate) => void, stopped: AbortSignal): Promise<void> {
  const secret = /^[0-9a-f]{64}$/.exec(loadLocal('wall') ?? '')?.[0] ?? newDisplaySecret()
  saveLocal('wall', secret)
  while (!stopped.aborted) {
    const isReachable = await connectOnce(onUpdate, stopped, secret)
    if (!isReachable && !stopped.aborted) onUpdate({ type: 'lost' })
    // After a restart of the server, the walls must not all return in the same moment.
    await pause(isReachable ? retryMilliseconds : retryMilliseconds * (0.5 + Math.random()))
  }
}
