/** Sets the clock of a test's child process. This file's query string is the offset in milliseconds (childClock.ts). */

// npm and the launcher may run on a Node that cannot load TypeScript. They only pass the option on.
if (process.features.typescript) {
  const { setClock } = await import('../../platform/runtime/clock.ts')
  setClock(Number(new URL(import.meta.url).search.slice(1)))
}
