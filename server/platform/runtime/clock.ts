/**
 * The app's clock. It shows real time until a test or the `CLOCK` setting moves it, and keeps running from there.
 *
 * Node: `Date` itself is shifted, so code, packages and tests agree. SQL: `platform.now()` and `platform.today()` add `app.clock`, which
 * each transaction sets (../db/transact.ts). Cron follows `Date`. Code that opens a browser injects `dateAhead`.
 * `#platform/clock` imports this file without loading the platform.
 */

const realDate = globalThis.Date
let offsetMilliseconds = 0

/** A `Date` whose current time is ahead of `real`; explicit dates are unchanged. Self-contained, so its source can run in a browser. */
export const dateAhead = (real: DateConstructor, milliseconds: () => number): DateConstructor => {
  const readTime = (): number => real.now() + milliseconds()
  // Not a Proxy, which makes every date several times slower.
  function Date(...args: unknown[]): unknown {
    if (new.target === undefined) return new real(readTime()).toString()
    return Reflect.construct(real, args.length === 0 ? [readTime()] : args, new.target === Date ? real : new.target)
  }
  // As on the real one, these are not enumerable: fake timers would copy `now` over their own.
  const properties = { ...Object.getOwnPropertyDescriptors(real), now: { value: readTime, writable: true, configurable: true } }
  return Object.defineProperties(Date, properties) as unknown as DateConstructor
}

/** How far the app's clock is ahead of the real time, in milliseconds. */
export const clockAhead = (): number => offsetMilliseconds

function offsetOf(to: string | Date | number): number {
  if (typeof to === 'number') return to
  return typeof to === 'string' && to.startsWith('+') ? Number(to) * 1000 : new realDate(to).getTime() - realDate.now()
}

/**
 * Sets the clock, or with `undefined` back to the real time.
 * @param to a timestamp with its offset, `2028-02-29T23:50:00+08:00`, or seconds ahead of the real time, `+86400`; a number is a value
 * of `clockAhead`
 * @throws Error when it is none of these
 */
export function setClock(to: string | Date | number | undefined): void {
  const next = offsetOf(to ?? 0)
  if (!Number.isFinite(next)) throw new Error(`CLOCK 应为时刻或 +秒数 / must be a moment or +seconds: ${String(to)}`)
  offsetMilliseconds = next
  globalThis.Date = next === 0 ? realDate : dateAhead(realDate, clockAhead)
}
