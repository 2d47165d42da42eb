/** Turns the JSON log into text for a person who watches the terminal. */

interface LogRecord {
  level: number
  time: string
  msg?: string
  [field: string]: unknown
}

/** pino's number for `error`; `fatal` is higher. */
const errorLevel = 50

/** Lists nested fields as `error.code=57014`. */
const listFields = (fields: object, prefix = ''): string[] =>
  Object.entries(fields).flatMap(([name, value]: [string, unknown]) =>
    typeof value === 'object' && value !== null ? listFields(value, `${prefix}${name}.`) : `${prefix}${name}=${String(value)}`,
  )

/** Formats a warning or an error from pino as one line with the local time. An error is followed by its stack. */
export function formatLogLine(json: string): string {
  const { level, time, msg = '', ...rest } = JSON.parse(json) as LogRecord
  const stackField = /^\w+\.stack=/
  const fields = listFields(rest)
  const isError = level >= errorLevel
  const heading = `${isError ? '✗ 错误 / error' : '! 警告 / warning'} ${new Date(time).toTimeString().slice(0, 8)}`
  const line = [heading, msg, ...fields.filter((field) => !stackField.test(field))].join('  ')
  const stack = isError ? fields.find((field) => stackField.test(field))?.replace(stackField, '') : undefined
  // A value may come from outside, and must not send control characters to the terminal.
  return [line, ...(stack ? stack.split('\n') : [])].map((text) => text.replaceAll(/\p{Cc}+/gu, ' ')).join('\n')
}
