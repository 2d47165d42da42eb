import { expect, test } from 'vitest'
import { compileDesign, type DesignField, findViolation } from '#procedures'
import { parseFieldInput } from '../core/cases/fieldInput.ts'
import { dropRemovedOptions } from './removedOptions.ts'

const one: DesignField = { key: 'one', type: 'SINGLE', label: '物资', required: true, options: [{ key: 'rice', label: '大米' }] }
const form = compileDesign({
  fields: [one, { ...one, key: 'some', type: 'MULTIPLE' }, { ...one, key: 'rows', type: 'TABLE', columns: [one] }],
})

test('a draft loses only the options that were deleted', () => {
  const draft = { one: 'oil', some: ['oil', 'rice'], rows: [{ one: 'oil' }, { one: 'rice' }] }
  expect(dropRemovedOptions(form, draft)).toEqual({ some: ['rice'], rows: [{}, { one: 'rice' }] })
})

test('the error of a table names its column once', () => {
  expect(findViolation(form, { rows: [{}] })?.sentence.zh).toBe('第1行请填写：物资')
})

test.each(['１，２００．５', '1200。5'])('%s is read as a number', (text) => {
  expect(parseFieldInput('number', text)).toBe(1200.5)
})
