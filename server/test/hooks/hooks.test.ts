/** Each app has its own hook registry. The deprecated ways to register a hook are tested in legacyHooks.test.ts. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { caseStepsHook } from '#modules/core/cases'
import { streamsHook } from '#modules/core/exchange'
import { type Context, createHookRegistry, defineHook, defineSingleHook, type HookImplementation, type Module, transact } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { seedDemo } from '../../seed.ts'

const labelsHook = defineHook<string>('test.labels')
const createModule = (name: string, ...hooks: HookImplementation[]): Module => ({ name, tables: [], hooks })

let intranet: TestApp
let extranet: TestApp

beforeAll(async () => {
  intranet = await createTestApp([], { zone: 'intranet' })
  extranet = await createTestApp([], { spoilt: true })
})
afterAll(async () => {
  await extranet.close()
  await intranet.close()
})

test("two apps in one process do not see each other's hooks", async () => {
  const findSteps = async (ctx: Context) => ctx.hooks.find(caseStepsHook, 'cadre-appointment')
  expect(await intranet.inside(findSteps)).toBeDefined()
  expect(await extranet.inside(findSteps)).toBeUndefined()
  const receive = ({ app }: TestApp) =>
    transact(app.jobsPool, async (ctx) =>
      ctx.hooks
        .find(streamsHook, 'talent-application')
        ?.receive(ctx, app.services, crypto.randomUUID(), null)
        .then(() => 'received'),
    )
  expect(await receive(intranet)).toBe('received')
  await expect(receive(extranet)).rejects.toThrow(/intranet/)
})

test("the web pool, the jobs pool, a savepoint and a seed use the app's registry", async () => {
  const { app, url } = extranet
  const results: boolean[] = []
  const check = async (ctx: Context): Promise<void> => void results.push(ctx.hooks === app.services.hooks)
  await transact(app.pool, check)
  await transact(app.jobsPool, check)
  await transact(app.pool, (ctx) => ctx.as(ctx.caller, check))
  await seedDemo(url, app, [{ name: 'test', tables: [], seed: check }], () => {})
  expect(results).toEqual([true, true, true, true])
})

test('a duplicate is refused with the names of both modules', () => {
  const twice = (hook: HookImplementation) => () => createHookRegistry([createModule('a', hook), createModule('b', hook)])
  const message = 'the hook test.labels is implemented twice for the key "x": by the modules a and b'
  expect(twice(labelsHook.implement('x', 'label'))).toThrow(message)
  expect(twice(labelsHook.implementDefault('x', 'label'))).toThrow(message)
  expect(twice(defineSingleHook<number>('test.limit').implement(1))).toThrow('test.limit is implemented twice: by the modules a and b')
})

test('implementations are listed in module order, then in declaration order', () => {
  const first = createModule('b', labelsHook.implement('z', '1'), labelsHook.implement('y', '2'))
  expect(createHookRegistry([first, createModule('a', labelsHook.implement('x', '3'))]).all(labelsHook)).toEqual(['1', '2', '3'])
})

test('a default is used only if no other module implements its key', () => {
  const fallback = createModule('a', labelsHook.implementDefault('x', 'default'))
  const specific = createModule('b', labelsHook.implement('x', 'specific'))
  expect(createHookRegistry([fallback]).all(labelsHook)).toEqual(['default'])
  expect(createHookRegistry([fallback, specific]).all(labelsHook)).toEqual(['specific'])
  expect(createHookRegistry([specific, fallback]).all(labelsHook)).toEqual(['specific'])
})
