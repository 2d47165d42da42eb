/**
 * Before the stories, all at once: the browser is unpacked, the pages are built, and the demo is put into a database, of which each story file gets its
 * own copy.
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
import { databaseUrl, onServer } from '../../server/test/database.ts'
import { findChromium } from './browser.ts'

declare module 'vitest' {
  interface ProvidedContext {
    demo: {
      /** Name of the database with the demo. */
      template: string
      /** The keys it was sealed with. */
      keyFile: string
      /** Folder of the built pages. */
      dist: string
    }
  }
}

/** @returns the name of its database, and the keys it was sealed with */
async function fillDemo(adminUrl: string, empty: string, folder: string): Promise<{ template: string; keyFile: string }> {
  const template = `${empty}_demo`
  await onServer(adminUrl, `create database ${template} template ${empty}`)
  const url = databaseUrl(adminUrl, template)
  const app = await openYigongli(readConfig({ DATA_DIR: folder, DEMO: '1', LOG_LEVEL: 'error' }), url)
  await seedDemo(url, app, modules, () => {})
  await app.close()
  return { template, keyFile: join(folder, 'keys.json') }
}

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const { adminUrl, template: empty } = project.getProvidedContext()
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-demo-'))
  const [{ template, keyFile }, dist] = await Promise.all([fillDemo(adminUrl, empty, folder), buildPages(), findChromium()])
  project.provide('demo', { template, keyFile, dist })
  return async () => {
    await onServer(adminUrl, `drop database if exists ${template} with (force)`)
    await rm(folder, { recursive: true, force: true })
  }
}
