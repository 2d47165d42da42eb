/** A device's clock can be days off. This corrects its timestamps by the estimated offset, and caps them at the current time. */
import type { CommandInput } from './incomingCommand.ts'

/** Fields that hold device timestamps. */
const timestampFields = new Set(['at', 'deviceAt'])

/** The minimum value of a JavaScript Date. */
const minDateMs = -8.64e15

const correctTimestamp = (moment: string, offsetMs: number, now: Date): string =>
  new Date(Math.max(minDateMs, Math.min(Date.parse(moment) + offsetMs, now.getTime()))).toISOString()

function correctTimestampsIn(value: unknown, offsetMs: number, now: Date): unknown {
  if (Array.isArray(value)) return value.map((inner) => correctTimestampsIn(inner, offsetMs, now))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => {
      const isMoment = timestampFields.has(key) && typeof inner === 'string' && !Number.isNaN(Date.parse(inner))
      return [key, isMoment ? correctTimestamp(inner, offsetMs, now) : correctTimestampsIn(inner, offsetMs, now)]
    }),
  )
}

/** Returns the command with all device timestamps converted to server time. */
export function toServerTime(command: CommandInput, now: Date): CommandInput {
  const offset = command.offsetMs ?? 0
  return { ...command, deviceAt: correctTimestamp(command.deviceAt, offset, now), body: correctTimestampsIn(command.body, offset, now) }
}
