import { expect, test } from 'vitest'
import type { Line } from '#contract/video'
import { Gauge } from './gauge.ts'

/** What the gauge says in each second, on a line that is bad as this says. */
function live(seconds: number, isBad: (line: Line, second: number) => boolean): Line[] {
  const gauge = new Gauge()
  return Array.from({ length: seconds }, (_, second) => {
    gauge.note(isBad(gauge.line, second))
    return gauge.line
  })
}

test('a bad second now and then gives nothing up', () => {
  expect(new Set(live(300, (_line, second) => second % 4 === 0))).toEqual(new Set(['good']))
})

test('a line that carries only sound is left to the sound within ten seconds, and tried more and more seldom', () => {
  const said = live(1200, (line) => line !== 'sound')
  expect(said.slice(0, 10)).toContain('sound')
  expect(said.slice(600).filter((line) => line !== 'sound').length).toBeLessThan(30)
})

test('when the line is good again, so are the pictures', () => {
  expect(live(90, (_line, second) => second < 20).at(-1)).toBe('good')
})
