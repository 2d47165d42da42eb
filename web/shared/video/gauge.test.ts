import { expect, test } from 'vitest'
import type { Line } from '#contract/video'
import { QualityGauge } from './gauge.ts'

/** Runs the gauge and returns its quality level for each second. */
function simulate(seconds: number, isBad: (line: Line, second: number) => boolean): Line[] {
  const gauge = new QualityGauge()
  return Array.from({ length: seconds }, (_, second) => {
    gauge.note(isBad(gauge.line, second))
    return gauge.line
  })
}

test('an occasional bad second does not lower the quality', () => {
  expect(new Set(simulate(300, (_line, second) => second % 4 === 0))).toEqual(new Set(['good']))
})

test('an audio-only connection drops video within ten seconds and retries it less and less often', () => {
  const levels = simulate(1200, (line) => line !== 'sound')
  expect(levels.slice(0, 10)).toContain('sound')
  expect(levels.slice(600).filter((line) => line !== 'sound').length).toBeLessThan(30)
})

test('video quality recovers when the connection does', () => {
  expect(simulate(90, (_line, second) => second < 20).at(-1)).toBe('good')
})
