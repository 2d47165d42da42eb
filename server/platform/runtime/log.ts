/** Structured logs, one JSON object a line, without personal data: PostgreSQL quotes values in its messages, so those stay out. */
import { type DestinationStream, type Logger, pino } from 'pino'

interface LoggedError {
  name: string
  message?: string
  code?: string
  /** The schema location, when PostgreSQL reports it. */
  constraint?: string
  table?: string
  column?: string
  routine?: string
  stack: string
}

/** The parts of an error that are safe to log. */
function serializeError(error: unknown): LoggedError {
  if (!(error instanceof Error)) return { name: typeof error, stack: '' }
  const extra = error as { code?: unknown; severity?: unknown; constraint?: unknown; table?: unknown; column?: unknown; routine?: unknown }
  const fromDatabase = typeof extra.severity === 'string'
  // JSON.parse quotes what it could not read.
  const mayQuoteData = fromDatabase || error instanceof SyntaxError
  return {
    name: fromDatabase ? 'DatabaseError' : error.name,
    ...(mayQuoteData ? {} : { message: error.message }),
    ...pickStrings({ code: extra.code, constraint: extra.constraint, table: extra.table, column: extra.column, routine: extra.routine }),
    stack: (error.stack ?? '')
      .split('\n')
      .filter((line) => /^\s+at /.test(line))
      .join('\n'),
  }
}

/** A one-line summary of an error that is safe to log. */
export function summarizeError(error: unknown): string {
  const { name, code, constraint, message } = serializeError(error)
  return [name, code, constraint, message].filter((part) => part !== undefined).join(' ')
}

const pickStrings = (all: Record<string, unknown>): Record<string, string> =>
  Object.fromEntries(Object.entries(all).filter((entry): entry is [string, string] => typeof entry[1] === 'string'))

/** @param to where the lines go; default: standard output */
export function createLogger(level: string, to?: DestinationStream): Logger {
  return pino(
    { level, base: null, timestamp: pino.stdTimeFunctions.isoTime, serializers: { error: serializeError } },
    to ?? pino.destination(1),
  )
}
