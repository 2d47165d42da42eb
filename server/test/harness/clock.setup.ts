/** Starts each test file, and the processes that it starts, on the test clock. */
import { inject } from 'vitest'
import { shareClockWithChildren } from './childClock.ts'
import { startClock } from './testClock.ts'

declare module 'vitest' {
  interface ProvidedContext {
    /** The time at which each test file of the project starts, as for `setClock`. */
    clockStart: string
  }
}

// A server that inherited it would go back to the start.
delete process.env['CLOCK']
startClock(inject('clockStart'))
shareClockWithChildren()
