/** Lets tests erase a case without advancing the clock. */
import { sql } from '#platform'
import type { TestApp } from '#test-app'

/** Backdates the closing of a case until its retention period (CASE-RETENTION) is over. */
export const endRetention = (testApp: TestApp, caseId: string): Promise<unknown> =>
  testApp.inside((ctx) =>
    ctx.query(sql`update cases.case set closed_on = platform.today() - 190 where id = ${caseId} and closed_on > platform.today() - 190`),
  )
