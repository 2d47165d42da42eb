/** Keeps every request of the pages limited in time and safe to repeat (docs/adr/0013). */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const web = join(import.meta.dirname, '..')
const sources = globSync('*/**/*.{ts,tsx}', { cwd: web })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => !/^(e2e|test)\/|\.test\./.test(path))
  .map((path) => ({ path, text: readFileSync(join(web, path), 'utf8') }))

const listMatching = (pattern: RegExp): string[] => sources.flatMap(({ path, text }) => (pattern.test(text) ? [path] : [])).sort()

test('pages send their requests through sendHttpRequest', () => {
  const exceptions = {
    'screen/wall/connection.ts': 'reads an event stream and a page, under its own watchdog',
    'shared/demo/DemoLink.tsx': 'starts the demo’s intranet, which takes minutes',
    'shared/demo/tours/page.ts': 'reads a picture of the demo',
    'shared/request.ts': 'is the shared function',
    'shared/worker/precache.ts': 'runs in the service workers, with its own limit',
  }
  // Some components have a parameter named `fetch`, which they call with an ID or nothing.
  expect(listMatching(/(?<![.\w])fetch\((?!(which|id|fileId)?\))|XMLHttpRequest/)).toEqual(Object.keys(exceptions))
})

test('a button that creates a record takes its ID from requestId, so that a retry creates no second one', () => {
  const exceptions = {
    'console/core/cases/counter/commands.ts': 'queues the command, and the outbox repeats it',
    'console/core/exchange/ExchangePage.tsx': 'packs only what no package holds yet',
    'console/media/library/uploads.ts': 'first looks for the unfinished upload',
    'mobile/portal/papers/Calendar.tsx': 'makes a new secret each time; the list offers to revoke an unused one',
  }
  // An upload that no record uses is deleted later, and a room shows only its latest picture.
  expect(listMatching(/params(:| =) [^{}\n]*\{[^{}]*\b(?!fileId|pictureId)\w+: [^,{}]*newId\(\)/)).toEqual(Object.keys(exceptions))
})
