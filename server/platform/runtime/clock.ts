/**
 * The house's one clock. It shows the real time until a test, or the setting `CLOCK`, sets it; then it runs on from there.
 *
 * Node: `Date` itself is ahead, so that code, packages and tests agree. SQL: `platform.now()` and `platform.today()` are ahead by `app.clock`,
 * which each transaction sets (../db/context.ts). Cron: follows `Date`. A browser is told by whoever opens it (`dateAhead`).
 */

const realDate = globalThis.Date
let ahead = 0

/** A `Date` that is ahead of `real`; moments that are written out stay what they are. Stands alone, so that a browser can be given its text. */
export const dateAhead = (real: DateConstructor, milliseconds: () => number): DateConstructor =>
  new Proxy(real, {
    construct: (target, given: [], newTarget) =>
      Reflect.construct(target, given.length === 0 ? [target.now() + milliseconds()] : given, newTarget) as Date,
    apply: (target) => new target(target.now() + milliseconds()).toString(),
    get: (target, name) => (name === 'now' ? () => target.now() + milliseconds() : (Reflect.get(target, name) as unknown)),
  })

/** How far the house is ahead of the real time, in milliseconds. */
export const clockAhead = (): number => ahead

/**
 * Sets the clock, or with `undefined` back to the real time.
 * @param to a moment with its offset, `2028-02-29T23:50:00+08:00`, or seconds ahead of the real time, `+86400`
 * @throws Error when it is neither
 */
export function setClock(to: string | Date | undefined): void {
  const next =
    to === undefined ? 0 : typeof to === 'string' && to.startsWith('+') ? Number(to) * 1000 : new realDate(to).getTime() - realDate.now()
  if (!Number.isFinite(next)) throw new Error(`CLOCK 应为时刻或 +秒数 / must be a moment or +seconds: ${String(to)}`)
  ahead = next
  globalThis.Date = next === 0 ? realDate : dateAhead(realDate, clockAhead)
}
