/** Makes a race between two requests repeatable. */
import { expect, vi } from 'vitest'
import { compileSql, Context, type RawBuilder } from '#platform'

/**
 * Runs `request`, and holds it after its first statement that matches until `other` has finished. `other` must not need a row that the
 * request has locked by then.
 * @returns the result of `request`
 */
export async function interleave<T>(request: () => Promise<T>, statement: RegExp, other: () => Promise<unknown>): Promise<T> {
  const query = Reflect.get(Context.prototype, 'query')
  let otherResult: Promise<unknown> | undefined
  const spy = vi.spyOn(Context.prototype, 'query').mockImplementation(async function (this: Context, builder: RawBuilder<unknown>) {
    const rows = await query.call(this, builder)
    if (otherResult === undefined && statement.test(compileSql(builder).sql)) await (otherResult = Promise.resolve().then(other))
    return rows
  })
  const result = await request().finally(() => spy.mockRestore())
  await (otherResult ?? expect.unreachable(`no statement matched ${statement.source}`))
  return result
}
