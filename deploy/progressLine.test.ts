import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { ProgressLine } from '../bin/progressLine.mjs'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }).stubEnv('TERM', 'xterm'))
afterEach(() => void vi.useRealTimers().unstubAllEnvs())

/** Shows a count of its updates. `getLines` returns the lines that a terminal would show. */
function showCounter(isTTY: boolean): { progress: ProgressLine; getLines: () => (string | undefined)[] } {
  let output = ''
  let updates = 0
  const progress = new ProgressLine({ isTTY, write: (text) => (output += text) })
  progress.show(() => String((updates += 1)))
  const render = (line: string): string | undefined => line.split('\r\x1b[K').at(-1)?.replace('\x1b[?7l', '').replace(' \x1b[?7h', '')
  return { progress, getLines: () => output.split('\n').map((line) => (isTTY ? render(line) : line)) }
}

test('a terminal has one updating line, which stays below other messages until it is hidden', () => {
  const { progress, getLines } = showCounter(true)
  vi.advanceTimersByTime(2000)
  expect(getLines()).toEqual(['… 3'])
  progress.print('warning')
  expect(getLines()).toEqual(['warning', '… 4'])
  progress.hide()
  vi.advanceTimersByTime(2000)
  expect(getLines()).toEqual(['warning', ''])
})

test('a pipe gets a plain line every 20 seconds', () => {
  const { progress, getLines } = showCounter(false)
  vi.advanceTimersByTime(39_000)
  progress.print('warning')
  progress.hide()
  expect(getLines()).toEqual(['… 1', '… 2', 'warning', ''])
})
