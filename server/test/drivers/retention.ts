/** Lets tests erase a case without advancing the clock. */
import { sql } from '#platform'
import type { TestApp } from '#test-app'

/** Runs `action` with the case's closing date moved back beyond CASE-RETENTION. Restores the date, because monthly counters depend on it. */
export async function afterRetention<T>(testApp: TestApp, caseId: string, action: () => Promise<T>): Promise<T> {
  const shift = (days: number) =>
    testApp.inside((ctx) => ctx.query(sql`update cases.case set closed_on = closed_on + ${days}::int where id = ${caseId}`))
  await shift(-190)
  return action().finally(() => shift(190))
}
