/** Drives Debian's Firefox ESR over WebDriver BiDi, which is built into it. */
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { clickActions, type Engine, waitForOutput } from './driver.ts'

/** Turns off the background connections, and sends any other to the dead proxy. Firefox uses no proxy for 127.0.0.1. */
const preferencesWith = (proxyPort: number): Record<string, string | number | boolean> => ({
  'network.proxy.type': 1,
  'network.proxy.http': '127.0.0.1',
  'network.proxy.http_port': proxyPort,
  'network.proxy.ssl': '127.0.0.1',
  'network.proxy.ssl_port': proxyPort,
  'network.proxy.allow_bypass': false,
  'network.proxy.failover_direct': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.dns.disablePrefetch': true,
  'network.trr.mode': 5,
  'app.normandy.enabled': false,
  'browser.newtabpage.enabled': false,
  'browser.newtab.preload': false,
  'browser.region.network.url': '',
  'browser.safebrowsing.update.enabled': false,
  'browser.startup.page': 0,
  'browser.topsites.contile.enabled': false,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'datareporting.usage.uploadEnabled': false,
  'dom.push.connection.enabled': false,
  'extensions.getAddons.cache.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'extensions.update.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'toolkit.telemetry.enabled': false,
  'intl.accept_languages': 'zh-CN',
})

interface Reply {
  id?: number
  type: 'success' | 'error' | 'event'
  result?: unknown
  message?: string
}

/** @returns a function that sends a command and gives its result */
async function connect(url: string): Promise<<Result>(method: string, params: object) => Promise<Result>> {
  const socket = new WebSocket(url)
  const pending = new Map<number | undefined, (reply: Reply) => void>()
  socket.addEventListener('message', ({ data }) => {
    const reply = JSON.parse(data as string) as Reply
    pending.get(reply.id)?.(reply)
  })
  socket.addEventListener('close', () => {
    for (const settle of pending.values()) settle({ type: 'error', message: 'Firefox has closed the connection' })
  })
  await once(socket, 'open')
  let lastId = 0
  return async <Result>(method: string, params: object) => {
    if (socket.readyState !== WebSocket.OPEN) throw new Error(`${method}: Firefox has closed the connection`)
    const id = (lastId += 1)
    socket.send(JSON.stringify({ id, method, params }))
    const { type, result, message } = await new Promise<Reply>((resolve) => void pending.set(id, resolve))
    pending.delete(id)
    if (type === 'error') throw new Error(`${method}: ${message}`)
    return result as Result
  }
}

interface Evaluation {
  result?: { value: string; sharedId: string }
  exceptionDetails?: { text: string }
}

export const firefox: Engine = {
  name: 'Firefox',
  programs: ['firefox-esr'],
  async start(sandbox) {
    const preferences = Object.entries(preferencesWith(sandbox.proxyPort))
    await writeFile(
      join(sandbox.home, 'user.js'),
      preferences.map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`),
    )
    const output = sandbox.run('firefox-esr', ['--headless', '--no-remote', '--profile', sandbox.home, '--remote-debugging-port=0'], {
      // Without this, a release build ignores `services.settings.server`.
      MOZ_REMOTE_SETTINGS_DEVTOOLS: '1',
      MOZ_CRASHREPORTER_DISABLE: '1',
    })
    const send = await connect(`${await waitForOutput(output, /BiDi listening on (\S+)\s/)}/session`)
    await send('session.new', { capabilities: {} })
    const { context } = await send<{ context: string }>('browsingContext.create', { type: 'tab' })
    await send('browsingContext.setViewport', { context, viewport: { width: 1280, height: 900 } })

    async function evaluate(expression: string): Promise<NonNullable<Evaluation['result']>> {
      const { result, exceptionDetails } = await send<Evaluation>('script.evaluate', {
        expression,
        target: { context },
        awaitPromise: true,
      })
      if (result === undefined) throw new Error(exceptionDetails?.text)
      return result
    }
    return {
      navigate: (url) => send('browsingContext.navigate', { context, url, wait: 'interactive' }),
      evaluate: async (expression) => (await evaluate(expression)).value,
      click: (x, y) => send('input.performActions', { context, actions: clickActions(x, y) }),
      async print() {
        const { data } = await send<{ data: string }>('browsingContext.print', { context, page: { width: 21, height: 29.7 } })
        return Buffer.from(data, 'base64')
      },
      async chooseFile(selector, path) {
        const { sharedId } = await evaluate(`document.querySelector(${JSON.stringify(selector)})`)
        await send('input.setFiles', { context, element: { sharedId }, files: [path] })
      },
    }
  },
}
