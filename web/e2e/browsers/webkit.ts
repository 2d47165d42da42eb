/** Drives WebKitGTK over classic WebDriver, on a virtual screen. Its session is private, and so refuses Blobs in IndexedDB. */
import assert from 'node:assert'
import { globSync } from 'node:fs'
import { vi } from 'vitest'
import { findFreePort } from '../../../server/ports.ts'
import { clickActions, type Engine, patiently, waitForOutput } from './driver.ts'

/** Opening a page stands for a restart of the app, so the last page must end instead of waiting in the back/forward cache. */
const browserFlags = ['--automation', '--autoplay-policy=allow', '--enable-page-cache=false']

/** Sends a command: a POST if it has a body. */
async function send<Result>(url: string, body?: object): Promise<Result> {
  const response = await fetch(url, {
    signal: AbortSignal.timeout(patiently.timeout),
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  })
  const { value } = (await response.json()) as { value: Result }
  if (!response.ok) throw new Error(`${url}: ${JSON.stringify(value)}`)
  return value
}

export const webkit: Engine = {
  name: 'WebKit',
  programs: ['WebKitWebDriver', 'Xvfb'],
  async start(sandbox) {
    const screen = sandbox.run('Xvfb', ['-displayfd', '1', '-screen', '0', '1280x1000x24', '-nolisten', 'tcp'])
    const display = await waitForOutput(screen, /^(\d+)\n/m)
    // The driver cannot report a port that it has chosen itself.
    const port = await findFreePort('127.0.0.1', 0)
    // The `proxy` capability hangs the driver.
    const proxy = `http://127.0.0.1:${sandbox.proxyPort}`
    sandbox.run('WebKitWebDriver', ['--host=127.0.0.1', `--port=${port}`], {
      DISPLAY: `:${display}`,
      DBUS_SESSION_BUS_ADDRESS: 'disabled:',
      NO_AT_BRIDGE: '1',
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      http_proxy: proxy,
      https_proxy: proxy,
      no_proxy: '127.0.0.1',
    })
    const driver = `http://127.0.0.1:${port}`
    await vi.waitFor(() => send(`${driver}/status`), patiently)
    const [binary] = globSync('/usr/{lib/*,libexec}/webkit{2gtk,gtk}-*/MiniBrowser')
    const { sessionId } = await send<{ sessionId: string }>(`${driver}/session`, {
      capabilities: {
        alwaysMatch: {
          // With `eager`, a command that arrives just before the page's load event hangs.
          pageLoadStrategy: 'none',
          'webkitgtk:browserOptions': { binary, args: browserFlags },
        },
      },
    })
    const session = `${driver}/session/${sessionId}`
    const evaluate = (expression: string): Promise<string> => send(`${session}/execute/sync`, { script: `return ${expression}`, args: [] })
    return {
      async navigate(url) {
        await evaluate(`window.oldPage = 'yes'`)
        await send(`${session}/url`, { url })
        await vi.waitFor(
          async () => assert.match(await evaluate('window.oldPage ?? document.readyState'), /interactive|complete/),
          patiently,
        )
      },
      evaluate,
      click: (x, y) => send(`${session}/actions`, { actions: clickActions(x, y) }),
      async chooseFile(selector, path) {
        const element = await send<Record<string, string>>(`${session}/element`, { using: 'css selector', value: selector })
        await send(`${session}/element/${Object.values(element)[0]}/value`, { text: path })
      },
    }
  },
}
