/** A device's clock can be days off. This corrects its timestamps by the estimated offset, and caps them at the current time. */
import type { ActInput } from './incomingCommand.ts'

/** Fields that hold device timestamps. */
const said = new Set(['at', 'deviceAt'])

/** The minimum value of a JavaScript Date. */
const earliest = -8.64e15

const corrected = (moment: string, offsetMs: number, now: Date): string =>
  new Date(Math.max(earliest, Math.min(Date.parse(moment) + offsetMs, now.getTime()))).toISOString()

function correctedIn(value: unknown, offsetMs: number, now: Date): unknown {
  if (Array.isArray(value)) return value.map((inner) => correctedIn(inner, offsetMs, now))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => {
      const isMoment = said.has(key) && typeof inner === 'string' && !Number.isNaN(Date.parse(inner))
      return [key, isMoment ? corrected(inner, offsetMs, now) : correctedIn(inner, offsetMs, now)]
    }),
  )
}

/** Returns the command with all device timestamps converted to server time. */
export function onTime(act: ActInput, now: Date): ActInput {
  const offset = act.offsetMs ?? 0
  return { ...act, deviceAt: corrected(act.deviceAt, offset, now), body: correctedIn(act.body, offset, now) }
}
