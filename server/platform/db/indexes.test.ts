import { afterAll, beforeAll, expect, test } from 'vitest'
import { createTestApp, runStatement, type TestApp } from '#test-app'
import { migrate, migrationFolders } from '#platform'
import { modules } from '../../modules.ts'
import { runJobToEnd } from '../../test/harness/passTime.ts'
import { sql } from './database.ts'

const index = 'persons.person_declared_identity'
let testApp: TestApp
beforeAll(async () => {
  testApp = await createTestApp()
})
afterAll(() => testApp.close())

const findValidity = async () =>
  (
    await testApp.inside((ctx) =>
      ctx.find(sql<{ isValid: boolean }>`select indisvalid as is_valid from pg_index where indexrelid = to_regclass(${index})`),
    )
  )?.isValid

test('an upgrade indexes a small table at once, and leaves a large one to the job, which also replaces an interrupted build', async () => {
  await runStatement(testApp.url, `drop index ${index}`)
  await migrate(testApp.url, migrationFolders(modules))
  expect(await findValidity()).toBe(true)

  await runStatement(
    testApp.url,
    `drop index ${index}; insert into persons.person (id, name) select gen_random_uuid(), '李' from generate_series(0, 10000)`,
  )
  await migrate(testApp.url, migrationFolders(modules))
  expect(await findValidity()).toBeUndefined()
  await expect(
    runStatement(testApp.url, 'create unique index concurrently person_declared_identity on persons.person (name)'),
  ).rejects.toThrow(/unique/)
  expect(await findValidity()).toBe(false)
  await runJobToEnd(testApp.app, 'platform.buildIndexes')
  expect(await findValidity()).toBe(true)
})
