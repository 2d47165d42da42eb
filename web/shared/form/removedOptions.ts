import type { Answers, Field, Form } from '#procedures'

function keepOffered({ type, options = {}, columns = {} }: Field<unknown>, value: unknown): unknown {
  const isOffered = (key: unknown): boolean => typeof key === 'string' && Object.hasOwn(options, key)
  if (type === 'one of') return isOffered(value) ? value : undefined
  if (!Array.isArray(value)) return value
  if (type === 'some of') return value.filter(isOffered)
  return type === 'table' ? value.map((row: Answers) => dropRemovedOptions(columns, row)) : value
}

/** Drops the choices of a draft that the form no longer offers. The user could neither see nor clear them, and they would be rejected. */
export const dropRemovedOptions = (form: Form<unknown>, answers: Answers): Answers =>
  Object.fromEntries(
    Object.entries(answers).flatMap(([key, value]): [string, unknown][] => {
      const field = form[key]
      const kept = field === undefined ? value : keepOffered(field, value)
      return kept === undefined ? [] : [[key, kept]]
    }),
  )
