/** Hooks that are registered as in release 0.2.0 still take effect. */
import { expect, onTestFinished, test } from 'vitest'
import { caseStepsHook, consequences, stepHooks } from '#modules/core/cases'
import { assertNoPendingDecision, provideUndecided } from '#modules/directory/members'
import { createDeparturesProjection, type OpenWork, openWorkHook, provideOpenWork } from '#modules/directory/organisations'
import { type Context, createHookRegistry, defineHook, legacyHookMap, type Module, openPool, sql, transact } from '#platform'
import { createTestApp } from '#test-app'
import { modules } from '../../modules.ts'

const oldModule = (provides: () => void): Module => ({ name: 'old', tables: [], provides })

test("an old-style module replaces a built-in hook, also on the program's own pool, but not in another app", async () => {
  const other = await createTestApp()
  onTestFinished(() => other.close())
  const old = oldModule(() => provideUndecided(() => Promise.reject(new Error('old guard'))))
  const testApp = await createTestApp(undefined, { modules: [...modules, old] })
  const pool = openPool(testApp.url, 'jobs', 1)
  onTestFinished(async () => {
    await pool.end()
    await testApp.close()
  })
  const check = (ctx: Context) => assertNoPendingDecision(ctx, testApp.node('甲村党支部'), crypto.randomUUID())
  await expect(testApp.inside(check)).rejects.toThrow('old guard')
  await expect(transact(pool, check)).rejects.toThrow('old guard')
  await expect(other.inside(check)).resolves.toBeUndefined()
  expect(await transact(pool, async (ctx) => ctx.hooks.find(caseStepsHook, 'election'))).toBeDefined()
})

test('a projection from createDeparturesProjection gets its subquery from the members module', async () => {
  const testApp = await createTestApp()
  onTestFinished(() => testApp.close())
  const results: unknown[] = []
  const projection = createDeparturesProjection('old', async (ctx, departures) =>
    results.push(await ctx.query(sql`select county, organisation_id, member_id, left_on from ${departures} d`)),
  )
  await testApp.inside((ctx) => projection.apply(ctx, []))
  expect(results).toEqual([[]])
})

test('writes outside provides take effect before and after the app is created', () => {
  const [early, late] = [{}, {}]
  consequences.set('early', early)
  const hooks = createHookRegistry(modules)
  stepHooks.set('late', late)
  expect(hooks.find(caseStepsHook, 'early')).toBe(early)
  expect(hooks.find(caseStepsHook, 'late')).toBe(late)
  expect([...consequences.keys()]).toEqual(expect.arrayContaining(['early', 'election', 'late']))
  for (const key of ['early', 'late']) {
    expect(consequences.delete(key)).toBe(true)
    expect(hooks.find(caseStepsHook, key)).toBeUndefined()
  }
})

test('provides can read, wrap and delete entries, with the same result in each app', () => {
  const hook = defineHook<string>('test.labels')
  const labels = legacyHookMap(hook)
  const base: Module = { name: 'base', tables: [], hooks: [hook.implement('a', 'base'), hook.implement('b', 'deleted')] }
  const old = oldModule(() => {
    labels.set('a', `wrapped ${labels.get('a')}`)
    labels.delete('b')
    if (!labels.has('c')) labels.set('c', 'added')
  })
  for (const hooks of [createHookRegistry([base, old]), createHookRegistry([base, old])])
    expect(hooks.all(hook)).toEqual(['wrapped base', 'added'])
})

test('provideOpenWork keeps module order and adds a function once', () => {
  const find = async (): Promise<OpenWork> => ({ effects: [], blockers: [] })
  const old = oldModule(() => provideOpenWork(find))
  const builtIn = createHookRegistry(modules).all(openWorkHook)
  expect(createHookRegistry([old, ...modules, old]).all(openWorkHook)).toEqual([find, ...builtIn])
})
