/** Seeds the demo into template databases, in the same three stages as a first start. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { activateDatasets, listDatasets } from '#modules/data/analytics'
import { catchUp, readConfig, type App, transact } from '#platform'
import { modules } from '../../modules.ts'
import { openYigongli } from '../../open.ts'
import { seedDemo, seedDemoHistory, seedDemoProvince } from '../../seed.ts'
import { databaseUrl, runStatement, createDatabase } from './database.ts'
import { waitForTemplate } from './testServer.ts'
import { runJobToEnd } from './passTime.ts'

const stages = ['tours', 'province', 'history'] as const
type DemoStage = (typeof stages)[number]

/** A test file asks for a later stage by its name: `x.province.test.ts` or `x.history.test.ts`. */
export const stageOf = (testPath = ''): DemoStage => stages.find((stage) => testPath.endsWith(`.${stage}.test.ts`)) ?? 'tours'

/** This file appears in the data folder when seeding of a stage has ended. */
export const stageMarker = (dataDir: string, stage: DemoStage): string => join(dataDir, `${stage}.ended`)

/** Several tests need the analytics files of the whole province, which take minutes to build. */
async function buildFacts(app: App): Promise<void> {
  await transact(app.jobsPool, (ctx) => activateDatasets(ctx, app.services, listDatasets()))
  await runJobToEnd(app, 'analytics.refresh')
}

/** Creates the database `<template>_<stage>` for each stage up to `last`. They share one data folder. */
export async function seedTemplates(project: TestProject, dataDir: string, last: DemoStage, signal?: AbortSignal): Promise<void> {
  const { adminUrl, template } = project.getProvidedContext()
  const seeded = `${template}_seeded`
  const url = databaseUrl(adminUrl, seeded)
  try {
    await waitForTemplate(template)
    await createDatabase(adminUrl, seeded, template)
    for (const stage of stages.slice(0, stages.indexOf(last) + 1)) {
      const app = await openYigongli(readConfig({ DATA_DIR: dataDir, DEMO: '1', LOG_LEVEL: 'error' }), url, undefined, { isMigrated: true })
      try {
        if (stage === 'tours') await seedDemo(url, app, modules, () => {}, 'tours')
        else await (stage === 'province' ? seedDemoProvince : seedDemoHistory)(url, app, modules, () => {}, signal)
        if (signal?.aborted === true) return
        await catchUp(app.jobsPool, app.projections)
        if (stage === 'history') await buildFacts(app)
      } finally {
        await app.close()
      }
      // Otherwise each copy would rewrite every page that it reads, to mark the rows as committed.
      await runStatement(url, 'vacuum')
      await createDatabase(adminUrl, `${template}_${stage}`, seeded)
      await writeFile(stageMarker(dataDir, stage), '')
    }
  } finally {
    // After a failure, waiting tests go on and report the missing database.
    for (const stage of stages) await writeFile(stageMarker(dataDir, stage), '')
  }
}
