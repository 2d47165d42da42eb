/**
 * The extranet contains nothing about cadres or civil servants, and the intranet never changes data that the extranet owns.
 * web/e2e/bundle.test.ts checks the pages.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { acts } from '#contract/portal/auditActions'
import { innerOperations, intranetOperations } from '#contract/intranet'
import { measures } from '#contract/portal/measures'
import { readOpenapi } from '#contract/openapi'
import { placeOf } from '#contract/operation'
import { grantPost } from '#contract/portal/posts'
import { listProcedures } from '#contract/core/procedures'
import { innerRoles } from '#contract/roles'
import { type TestApp, createTestApp } from '#test-app'
import { sql } from '#platform'
import { intranetModules } from '../../intranet.ts'
import { modules } from '../../modules.ts'
import { filesBelow, importsOf } from '../static/importGraph.ts'
import { projectRoot, findIntranetTerms, intranetTables } from './intranetIsolation.ts'

let extranet: TestApp
beforeAll(async () => {
  extranet = await createTestApp()
})
afterAll(() => extranet.close())

const intranetModuleNames = intranetModules.map(({ name }) => name)

test('the extranet database has no intranet schema, table, column, function, constraint or comment', async () => {
  const rows = await extranet.inside((ctx) =>
    ctx.query(sql<{ said: string }>`
      with ours as (select oid, nspname from pg_namespace where nspname !~ '^(pg_|information_schema)')
      select nspname || '.' as said from ours
      union all select nspname || '.' || relname || '.' || attname from ours join pg_class c on relnamespace = ours.oid join pg_attribute on attrelid = c.oid
      union all select nspname || '.' || proname || ' ' || prosrc from ours join pg_proc on pronamespace = ours.oid
      union all select pg_get_constraintdef(k.oid) from ours join pg_constraint k on connamespace = ours.oid
      union all select description from pg_description where objoid >= 16384`),
  )
  expect(Math.min(rows.length, intranetTables.length)).toBeGreaterThan(0)
  const intranetMarkers = new RegExp(`\\b(${intranetModuleNames.join('|')})\\.|cadre|civil.servant`, 'i')
  expect(rows.map(({ said }) => said).filter((said) => intranetMarkers.test(said) || findIntranetTerms(said).length > 0)).toEqual([])
})

test('the extranet has no intranet route', () => {
  expect(
    innerOperations.filter((one) => extranet.app.http.hasRoute({ method: one.method, url: placeOf(one) })).map(({ id }) => id),
  ).toEqual([])
})

test('the extranet lists no intranet operation, procedure, audit action or measure', async () => {
  const person = await extranet.signIn('ORG_DEPARTMENT', '省委')
  const lists = JSON.stringify([readOpenapi(), await person.call(listProcedures), acts, measures])
  expect(
    findIntranetTerms(
      lists,
      intranetModuleNames.map((name) => `"${name}.`),
    ),
  ).toEqual([])
})

test('the extranet refuses to grant intranet roles', async () => {
  const securityAdmin = await extranet.signIn('SECURITY_ADMIN', '省委')
  for (const role of innerRoles) {
    const params = { organisationId: extranet.node('甲县委').id, postId: crypto.randomUUID() }
    const body = { phone: '19700000001', name: '李阿普', role, from: '2026-01-01', until: null }
    expect((await securityAdmin.refusal(grantPost, { params, body })).fields).toMatchObject([{ path: 'body.role' }])
  }
})

test('the extranet server imports no intranet file', { timeout: 240_000 }, () => {
  const reached = new Set(['server/main.ts'])
  for (const file of reached) {
    for (const { from, to } of /\.tsx?$/.test(file) && !file.startsWith('node:') ? importsOf(projectRoot, [file]) : [])
      // Skip the dynamic import that runs only in the intranet zone.
      if (to !== undefined && !(from === 'server/zoneModules.ts' && to === 'server/intranet.ts')) reached.add(to)
  }
  expect(readFileSync(join(projectRoot, 'server/zoneModules.ts'), 'utf8')).not.toContain("from './intranet.ts'")
  const contracts = importsOf(projectRoot, ['contract/intranet.ts']).filter(({ to }) => !/\/(index|operation)\.ts$/.test(to ?? ''))
  const intranetMarkers = [
    ...intranetModuleNames.map((name) => `server/modules/intranet/${name}/`),
    ...contracts.map(({ to }) => to ?? 'nowhere'),
  ]
  expect(reached).toContain('server/modules/directory/members/index.ts')
  expect([...reached].filter((file) => file.includes('intranet') || intranetMarkers.some((start) => file.startsWith(start)))).toEqual([])
})

test('on the intranet, copied modules have only GET operations and intranet modules write no copied table', () => {
  const copied = modules.flatMap(({ name, tables }) => (name === 'exchange' ? [] : tables.filter(({ master }) => master === 'extranet')))
  const owners = new Set(copied.map(({ table }) => table.split('.')[0]))
  expect(owners).toContain('members')
  expect(intranetOperations.filter(({ id, method }) => method !== 'GET' && owners.has(id.split('.')[0])).map(({ id }) => id)).toEqual([])
  const writes = new RegExp(
    `(into |update |delete from |(insert|put|save|update)\\(\\s*')(${copied.map(({ table }) => table).join('|')})\\b`,
  )
  const files = intranetModuleNames
    .flatMap((name) => filesBelow(projectRoot, `server/modules/intranet/${name}`))
    .filter((file) => !file.endsWith('.test.ts'))
  expect(files.filter((file) => writes.test(readFileSync(join(projectRoot, file), 'utf8')))).toEqual([])
})
