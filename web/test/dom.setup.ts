/** Gives component tests a DOM. Node keeps its own `fetch`, `URL`, streams and timers, because the server runs in the same process. */
import { Window } from 'happy-dom'
import { vi } from 'vitest'

if (!('document' in globalThis)) {
  const window = new Window({ url: 'http://localhost/' })
  // The demo follows the browser's language.
  Object.defineProperty(window.navigator, 'language', { value: 'zh-CN' })
  const classes = Object.getOwnPropertyNames(window).filter(
    (name) => /^(Node|ShadowRoot|(HTML\w*|SVG)?Element|\w+Observer)$/.test(name) && !(name in globalThis),
  )
  const objects = ['document', 'history', 'localStorage', 'location', 'navigator', 'sessionStorage', 'window', 'CSS', 'Event']
  const functions = [
    'addEventListener',
    'removeEventListener',
    'dispatchEvent',
    'requestAnimationFrame',
    'cancelAnimationFrame',
    'getComputedStyle',
    'matchMedia',
    'scrollTo',
  ]
  for (const name of [...classes, ...objects, ...functions])
    Object.defineProperty(globalThis, name, { value: Reflect.get(window, name), configurable: true, writable: true })
}

// The simulated DOM cannot draw. Test files share their imports, so a mock in one of them could come too late.
vi.mock('../shared/data/analytics/drawChart.ts', () => ({ drawChart: () => () => {} }))
