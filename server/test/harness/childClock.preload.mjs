/** Sets the clock of a test's child process. This file's query string is the offset in milliseconds (childClock.ts). */
import module from 'node:module'
import { fileURLToPath } from 'node:url'

// npm and the launcher may run on a Node that cannot load TypeScript. They only pass the option on.
if (process.features.typescript) {
  // A child with an environment of its own also lacks the launcher's cache, and would compile the whole app again.
  module.enableCompileCache(fileURLToPath(new URL('../../../node_modules/.cache/node', import.meta.url)))
  const { setClock } = await import('#platform/clock')
  setClock(Number(new URL(import.meta.url).search.slice(1)))
}
