import { expect, test } from 'vitest'
import type { Line } from '#contract/video'
import { Gauge } from './gauge.ts'

/** Runs the gauge and returns its quality level for each second. */
function live(seconds: number, isBad: (line: Line, second: number) => boolean): Line[] {
  const gauge = new Gauge()
  return Array.from({ length: seconds }, (_, second) => {
    gauge.note(isBad(gauge.line, second))
    return gauge.line
  })
}

test('an occasional bad second does not lower the quality', () => {
  expect(new Set(live(300, (_line, second) => second % 4 === 0))).toEqual(new Set(['good']))
})

test('an audio-only connection drops video within ten seconds and retries it less and less often', () => {
  const said = live(1200, (line) => line !== 'sound')
  expect(said.slice(0, 10)).toContain('sound')
  expect(said.slice(600).filter((line) => line !== 'sound').length).toBeLessThan(30)
})

test('video quality recovers when the connection does', () => {
  expect(live(90, (_line, second) => second < 20).at(-1)).toBe('good')
})
