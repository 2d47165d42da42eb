/**
 * Checks the labels and hints of all built-in forms. A page shows `short` as the label, and the text after the first question mark of
 * `words` as the hint (web/shared/form/procedureField.ts). Only large-type mode shows the question.
 */
import { expect, test } from 'vitest'
import { procedures, registers } from './definitions.ts'
import type { Form } from './engine/procedure.ts'
import { intranetProcedures } from './intranet/index.ts'

const fieldsOf = (code: string, form: Form<unknown>) => Object.entries(form).map(([key, field]) => ({ ...field, path: `${code}.${key}` }))

const procedureFields = [...procedures, ...intranetProcedures].flatMap(({ code, forms }) =>
  Object.values<Form<unknown>>(forms).flatMap((form) => fieldsOf(code, form)),
)
const allFields = [...procedureFields, ...registers.flatMap(({ code, fields }) => fieldsOf(code, fields))]

test('no field label is a question or ends in a dangling 的', () => {
  expect(allFields.length).toBeGreaterThan(500)
  const violations = allFields.filter(({ words, short = words }) => /[？?哪吗]|什么|(?<!目)的$/.test(short.zh) || short.en.includes('?'))
  expect(violations.map(({ path }) => path)).toEqual([])
})

test('no field asks a second question, which would appear as its hint', () => {
  const violations = allFields.filter(({ words }) => [words.zh, words.en].some((text) => /[？?].*[？?]/.test(text)))
  expect(violations.map(({ path }) => path)).toEqual([])
})

// Registers are exempt: imports accept their questions as column headings, so the text must not change.
test('hints use written language, such as 请勿填写 and 可见', () => {
  const violations = procedureFields.filter(({ words }) => /？.*(不要写|不用[填写]|就不[填选]|就行|会看到|查得到)/.test(words.zh))
  expect(violations.map(({ path }) => path)).toEqual([])
})
