/**
 * Global setup of the tests that use the demo. In parallel, it unpacks the browser, builds the pages and seeds a demo database. Each test
 * file gets its own copy of that database (server/test/harness/demoCopy.ts).
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { type App, catchUp, readConfig } from '#platform'
import { buildPages } from '../../server/build.ts'
import { modules } from '../../server/modules.ts'
import { openYigongli } from '../../server/open.ts'
import { seedDemo, seedDemoHistory } from '../../server/seed.ts'
import { databaseUrl, fileCopyStrategy, runStatement } from '../../server/test/harness/database.ts'
import { findChromium } from './browser.ts'

/** The test files that copy the demo with its history, which takes another minute to seed. */
const needsHistory = /\/(navigation|demoHistory|analytics|sourceComparison)\.test\.ts$/

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const { adminUrl, template: empty } = project.getProvidedContext()
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-demo-'))
  const template = `${empty}_demo`
  const historyTemplate = project.vitest.state.getPaths().some((path) => needsHistory.test(path)) ? `${empty}_history` : undefined

  async function createTemplate(name: string, source: string, seed: (url: string, app: App) => Promise<unknown>): Promise<void> {
    await runStatement(adminUrl, `create database ${name} template ${source} ${fileCopyStrategy}`)
    const url = databaseUrl(adminUrl, name)
    const app = await openYigongli(readConfig({ DATA_DIR: folder, DEMO: '1', LOG_LEVEL: 'error' }), url)
    await seed(url, app).finally(() => app.close())
    // Otherwise each copy would rewrite every page that it reads, to mark the rows as committed.
    await runStatement(url, 'vacuum')
  }

  async function createTemplates(): Promise<void> {
    await createTemplate(template, empty, (url, app) => seedDemo(url, app, modules, () => {}))
    if (historyTemplate === undefined) return
    await createTemplate(historyTemplate, template, async (url, app) => {
      await seedDemoHistory(url, app, modules, () => {})
      await catchUp(app.jobsPool, app.projections)
    })
  }

  const [dist] = await Promise.all([buildPages(), createTemplates(), findChromium()])
  project.provide('demo', { template, historyTemplate, keyFile: join(folder, 'keys.json'), dist })
  return async () => {
    for (const name of [template, historyTemplate])
      if (name !== undefined) await runStatement(adminUrl, `drop database if exists ${name} with (force)`)
    await rm(folder, { recursive: true, force: true })
  }
}
