import { expect, test } from 'vitest'
import { itemsOn, written } from '#procedures/definitions'
import { dayOf } from '#rules'
import { getProcedureGuide } from './guide.ts'

test('a guide that promises an instant result names no waiting time', () => {
  const guides = [...written.map(({ code }) => getProcedureGuide(code, undefined)), ...itemsOn(dayOf(new Date()))]
  const instant = guides.filter(({ about }) => /(马上|即时|当场|立即)(出|发|领|办结|查询)/.test(about.zh))
  expect(instant.map(({ code }) => code)).toContain('senior-card')
  expect(instant.filter(({ promised }) => promised).map(({ code }) => code)).toEqual([])
})

test('a guide names the time limit if an office decides', () => {
  expect(getProcedureGuide('disability-subsidy', undefined).promised).not.toBeNull()
})
