/** The app on its own copy of the demo, for tests of pages. */
import { join } from 'node:path'
import { demoId } from '#modules/directory/organisations'
import type { App } from '#platform'
import { openWitness } from '#witness'
import { openYigongli } from '../../open.ts'
import { runStatement } from './database.ts'
import { copyDemo } from './demoCopy.ts'
import { runJobToEnd } from './passTime.ts'
import { seedNewDemo } from './newDemo.ts'

export interface DemoApp {
  app: App
  /** Connection URL for the database owner. */
  databaseUrl: string
  close: () => Promise<void>
}

export interface DemoAppOptions {
  /**
   * Makes the county show reminders from the first day of a quarter. Without this, no duty is due on the phone's home page early in a
   * quarter.
   */
  dutyDue?: boolean
  /** Seeds the demo now instead of copying it, and keeps its pending steps, so that pages show its progress. */
  isFirstStart?: boolean
}

/** Overrides the reminder rule for 金平县 and marks the duties of 隔界村 for recalculation. */
const earlyReminderSql = `
  insert into provisions.provision (id, county, rule_id, from_day, params, source, by_name, content_hash)
  values (gen_random_uuid(), '532530', 'DUTY-DUE-SOON', '2020-01-01', '{"MONTH": 10, "QUARTER": 91, "YEAR": 365}', '边境村早安排', '杨志强', '');
  update duties.outlook set look_again_on = '2000-01-01' where organisation_id = '${demoId('branch', '隔界村')}'`

/** Starts the app and its worker, without listening yet. Scheduled jobs run only when a test calls `runJobToEnd`. */
export async function openDemoApp({ dutyDue = false, isFirstStart = false }: DemoAppOptions = {}): Promise<DemoApp> {
  const demo = await (isFirstStart ? seedNewDemo() : copyDemo())
  if (!isFirstStart) await runStatement(demo.url, 'delete from identity.demo_history where not is_done')
  if (dutyDue) await runStatement(demo.url, earlyReminderSql)
  const witness = await openWitness({ folder: join(demo.config.dataDir, 'witness'), host: '127.0.0.1', port: 0 })
  const app = await openYigongli(demo.config, demo.url, () => witness, { isMigrated: true })
  if (dutyDue) await runJobToEnd(app, 'duties.turnTheDay')
  await app.startWorker(false)
  return {
    app,
    databaseUrl: demo.url,
    async close() {
      await app.close()
      await witness.close()
      await demo.close()
    },
  }
}
