/**
 * Global setup of the end-to-end tests. In parallel, it unpacks the browser, builds the pages and seeds a demo database. Each test file
 * gets its own copy of that database.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { readConfig } from '#platform'
import { buildPages } from '../../server/build.ts'
import { modules } from '../../server/modules.ts'
import { openYigongli } from '../../server/open.ts'
import { seedDemo } from '../../server/seed.ts'
import { databaseUrl, runStatement } from '../../server/test/database.ts'
import { findChromium } from './browser.ts'

declare module 'vitest' {
  interface ProvidedContext {
    demo: {
      /** Name of the demo template database. */
      template: string
      /** Path of the file with its encryption keys. */
      keyFile: string
      /** Folder of the built pages. */
      dist: string
    }
  }
}

/** @returns the name of the demo database and the path of its key file */
async function createDemoTemplate(adminUrl: string, empty: string, folder: string): Promise<{ template: string; keyFile: string }> {
  const template = `${empty}_demo`
  await runStatement(adminUrl, `create database ${template} template ${empty}`)
  const url = databaseUrl(adminUrl, template)
  const app = await openYigongli(readConfig({ DATA_DIR: folder, DEMO: '1', LOG_LEVEL: 'error' }), url)
  await seedDemo(url, app, modules, () => {})
  await app.close()
  return { template, keyFile: join(folder, 'keys.json') }
}

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const { adminUrl, template: empty } = project.getProvidedContext()
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-demo-'))
  const [{ template, keyFile }, dist] = await Promise.all([createDemoTemplate(adminUrl, empty, folder), buildPages(), findChromium()])
  project.provide('demo', { template, keyFile, dist })
  return async () => {
    await runStatement(adminUrl, `drop database if exists ${template} with (force)`)
    await rm(folder, { recursive: true, force: true })
  }
}
