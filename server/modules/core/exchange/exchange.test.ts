/** Tests the exchange between two real zones, including lost, late, damaged and forged packages. */
import { randomUUID } from 'node:crypto'
import { mkdirSync, readdirSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { z } from 'zod'
import * as op from '#contract/core/exchange'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { domainError, runJobBatch, insert, type Module, newKey, newKeys, Secrets, sql } from '#platform'
import { approved, carry, download, enterAll, officersOf, pair } from '../../../test/exchange.ts'
import { loadZone } from '../../../zoneModules.ts'
import { describeFile } from './describe.ts'
import { cardOf, digestOf, fingerprintOf, type Letter, open, seal, writeCard } from './envelope.ts'
import { watchFolders } from './folders.ts'
import { release, withdrawNotice } from './notice.ts'
import { send, type Stream, streamsHook } from './streams.ts'

let outer: TestApp
let inner: TestApp
let here: Awaited<ReturnType<typeof officersOf>>
let there: typeof here
const kept = new Map<string, string | null>()
const words: Stream<string> = {
  name: 'words',
  words: { zh: '词', en: 'Words' },
  from: 'extranet',
  schema: z.string(),
  line: (value) => value,
  async receive(_ctx, _services, key, value) {
    if (value === 'bad') throw domainError('REFUSED', '不收。', 'Not taken.')
    kept.set(key, value)
  },
}
const say = (key: string, value: string) => outer.inside((ctx) => send(ctx, outer.app.services, words, key, value))
const disc = async (key: string, value: string) => {
  await say(key, value)
  return download(outer, here.maker, await approved(here))
}
const bring = async (body: Buffer, to = there) => {
  const { findings } = await to.maker.call(op.importFile, { body })
  await enterAll(inner)
  return findings.map(({ code }) => code)
}
const states = async () => (await here.maker.call(op.getExchange)).packages.map(({ state }) => state)
const tasksOf = async (person: Person) =>
  (await person.call(listMyTasks)).items.map(({ kind }) => kind).filter((kind) => kind.startsWith('exchange.'))
const [mark, letter] = [
  { number: 1, stamp: 1, previous: 0 },
  { code: '', receipt: { stamp: 1, runs: [], refused: 0 }, items: [] },
]

beforeAll(async () => {
  const wordsModule: Module = { name: 'words', tables: [], hooks: [streamsHook.implement(words.name, words)] }
  outer = await createTestApp(undefined, { modules: [...(await loadZone('extranet')).modules, wordsModule] })
  inner = await createTestApp([], { zone: 'intranet', spoilt: true, modules: [...(await loadZone('intranet')).modules, wordsModule] })
  await pair(outer, inner)
  here = await officersOf(outer)
  there = await officersOf(inner)
})
afterAll(async () => {
  await inner.close()
  await outer.close()
})

test('a missing package is requested, overwrites nothing newer when it arrives, and is ignored the second time', async () => {
  const [old, fresh] = [await disc('a', 'old'), await disc('a', 'new')]
  expect(await bring(fresh)).toEqual(['TAKEN', 'GAP'])
  expect(await bring(await download(inner, there.maker), here)).toEqual(['RECEIPT', 'ASKED'])
  expect(await states()).toEqual(['CONFIRMED', 'ASKED'])
  expect([await bring(old), await bring(old), kept.get('a')]).toEqual([['LATE'], ['TWICE'], 'new'])
  expect((await here.maker.refusal(op.typeCode, { body: { code: '0000-0000' } })).code).toBe('WRONG_CODE')
  await here.maker.call(op.typeCode, { body: { code: (await there.maker.call(op.getExchange)).code?.text.toLowerCase() ?? '' } })
  expect(await states()).toEqual(['CONFIRMED', 'CONFIRMED'])
})

test('damaged, forged, returned, misaddressed and unknown-sender files each get their own finding', async () => {
  const file = await disc('b', 'secret')
  const [ours, theirs, stranger] = [outer.app.services.secrets, inner.app.services.secrets, new Secrets(newKeys())]
  expect(await bring(Buffer.from(file.map((byte, n) => (n === 900 ? byte ^ 1 : byte))))).toEqual(['DAMAGED'])
  const altered = file.subarray(0, -65).toString().replace('"number":', '"number":1')
  expect(await bring(Buffer.from(`${altered}${digestOf(altered)}\n`))).toEqual(['FORGED'])
  expect(await bring(file, here)).toEqual(['CARRIED_BACK'])
  expect(await bring(await seal('extranet', ours, cardOf('intranet', stranger), mark, letter))).toEqual(['WRONG_ZONE'])
  expect(await bring(await seal('extranet', stranger, cardOf('intranet', theirs), mark, letter))).toEqual(['UNKNOWN_SENDER'])
  expect((await describeFile(file)).lines.join()).not.toContain('secret')
  expect((await describeFile(file, ours)).lines.join()).toContain('secret')
  expect((await describeFile(file, ours, 'AAAA')).isSound).toBe(false)
  expect((await describeFile(file.subarray(0, 900))).lines.join()).not.toMatch(/导入|import/)
  expect([kept.has('b'), await bring(file)]).toEqual([false, ['TAKEN']])
})

test('two databases converge in each of 24 rounds of random deliveries', async () => {
  let state = 22
  const below = (n: number) => (state = (state * 48271) % 2147483647) % n
  const written = new Map<string, string>()
  for (let journey = 0; journey < 24; journey++) {
    const files: Buffer[] = []
    for (const value of [`${journey}a`, `${journey}b`]) {
      const key = `k${below(2)}`
      written.set(key, value)
      files.push(await disc(key, value))
    }
    const seen = new Set<Buffer>()
    for (const file of [files[below(3)], files[below(3)]].filter((one) => one !== undefined)) {
      expect((await bring(file))[0] === 'TWICE').toBe(seen.has(file))
      seen.add(file)
    }
    await bring(await download(inner, there.maker), here)
    const lacking = (await here.maker.call(op.getExchange)).packages.filter((one) => one.state !== 'CONFIRMED')
    for (const { id } of lacking) await bring(await download(outer, here.maker, id))
    expect(Object.fromEntries(kept)).toMatchObject(Object.fromEntries(written))
  }
})

test('packages still open after both zones rotate their keys', async () => {
  const [a, b] = [newKeys(), newKeys()]
  const turned = (keys: typeof a) =>
    new Secrets({ ...keys, sign: { ...keys.sign, 2: newKey() }, package: { ...keys.package, 2: newKey() } })
  const file = await seal('extranet', turned(a), cardOf('intranet', new Secrets(b)), mark, letter)
  expect(await open('intranet', turned(b), cardOf('extranet', new Secrets(a)), file)).toMatchObject({ letter })
})

test("a package needs a second person's approval, and only officers at the top can handle it", async () => {
  await say('c', 'x')
  const params = { packageId: randomUUID() }
  await here.maker.call(op.makePackage, { params, body: {} })
  const { digest } = await here.maker.call(op.getSummary, { params })
  expect((await here.maker.refusal(op.approvePackage, { params, body: { digest } })).code).toBe('SAME_PERSON')
  expect((await here.maker.refusal(op.getPackageFile, { params })).code).toBe('NOT_APPROVED')
  expect((await (await outer.signIn('EXCHANGE_OFFICER', '甲县委')).refusal(op.getSummary, { params })).code).toBe('NOT_AT_TOP')
  await here.approver.call(op.unpackPackage, { params, body: { keptBack: [] } })
  await carry(outer, inner)
  expect(kept.get('c')).toBe('x')
})

test('data that is not on the export allowlist is rejected on sending and on import', async () => {
  const { services } = inner.app
  await expect(inner.inside((ctx) => send(ctx, services, { ...words, from: 'intranet' }, randomUUID(), 'x'))).rejects.toThrow('released')
  const items = [{ stream: 'notice', key: randomUUID(), value: { title: 'x', birthday: 'y' } }]
  const file = await seal('intranet', services.secrets, cardOf('extranet', outer.app.services.secrets), mark, { ...letter, items })
  expect(await bring(file, here)).toEqual(['TAKEN', 'NOT_RELEASED'])
})

test('disallowed rows inserted directly into the outbox are dropped at packing, and the rest is shown in full', async () => {
  const [key, { secrets }] = [randomUUID(), inner.app.services]
  const rows = [
    { stream: 'notice', key, value: { title: 'x' } },
    { stream: 'notice', key: randomUUID(), value: { title: 'x', birthday: 'y' } },
    { stream: 'cadre', key: randomUUID(), value: { title: 'x' } },
  ].map(({ value, ...which }) => ({ ...which, valueSealed: secrets.seal(JSON.stringify(value)) }))
  await inner.inside((ctx) => ctx.query(insert('exchange.outgoing', rows)))
  const params = { packageId: randomUUID() }
  await there.maker.call(op.makePackage, { params, body: {} })
  const { parts } = await there.approver.call(op.getSummary, { params })
  expect(parts.flatMap(({ items }) => items)).toMatchObject([{ key, whole: '{"title":"x"}' }])
  await there.approver.call(op.unpackPackage, { params, body: { keptBack: [{ stream: 'notice', key }] } })
  const { waiting, journal, keptBack } = await there.maker.call(op.getExchange)
  expect([waiting, journal[0]?.code, keptBack]).toMatchObject([[], 'NOT_RELEASED', [{ key }]])
  expect.soft(await tasksOf(there.maker)).toEqual(['exchange.kept'])
  // One officer cannot suppress an item: the other sees it and can queue it again.
  await there.maker.call(op.putBack, { body: { stream: 'notice', key } })
  expect(await there.maker.call(op.getExchange)).toMatchObject({ waiting: [{ count: 1 }], keptBack: [] })
  await inner.inside((ctx) => ctx.query(sql`delete from exchange.outgoing`))
})

test('each step appears on 今天 of the officers who can take it', async () => {
  const today = async () => [await tasksOf(here.maker), await tasksOf(here.approver)]
  await say('f', 'x')
  expect(await today()).toEqual([['exchange.make'], ['exchange.make']])
  const params = { packageId: randomUUID() }
  await here.maker.call(op.makePackage, { params, body: {} })
  expect(await today()).toEqual([[], ['exchange.approve']])
  await here.approver.call(op.approvePackage, { params, body: { digest: (await here.approver.call(op.getSummary, { params })).digest } })
  expect(await today()).toEqual([['exchange.carry'], ['exchange.carry']])
  const late = await download(outer, here.maker, params.packageId)
  expect(await today()).toEqual([[], []])
  await outer.inside((ctx) =>
    ctx.query(sql`update exchange.package set made_at = made_at - interval '7 days' where id = ${params.packageId}`),
  )
  expect(await tasksOf(here.maker)).toEqual(['exchange.silent'])
  await bring(await disc('f', 'y'))
  expect(await tasksOf(there.maker)).toEqual(['exchange.missing'])
  await bring(late)
  await there.maker.call(op.offerCard, { body: { card: (await here.maker.call(op.getExchange)).card } })
  expect([await tasksOf(there.maker), await tasksOf(there.approver)]).toEqual([[], ['exchange.pair']])
})

test('folder import waits for a partial file, logs an invalid file, and continues past a rejected item', async () => {
  const folder = join(outer.dataDir, 'diode')
  mkdirSync(folder)
  writeFileSync(join(folder, 'half.yglx'), 'yigongli exchange 1\n')
  // The file system stamps files with the real time, also when the test's clock is shifted.
  utimesSync(join(folder, 'half.yglx'), new Date(), new Date())
  writeFileSync(join(folder, 'junk'), 'junk')
  utimesSync(join(folder, 'junk'), 1, 1)
  await say('d', 'bad')
  await say('e', 'good')
  await approved(here)
  await runJobBatch(outer.app.jobsPool, watchFolders({ ...outer.app.services, exchangeFolders: { outward: folder } }))
  await runJobBatch(inner.app.jobsPool, watchFolders({ ...inner.app.services, exchangeFolders: { inward: folder } }))
  await enterAll(inner)
  const { refused, journal } = await there.maker.call(op.getExchange)
  expect([readdirSync(folder).toSorted(), kept.get('e'), journal[0]?.code]).toEqual([['half.yglx', 'seen'], 'good', 'NOT_A_PACKAGE'])
  expect(refused).toMatchObject([{ key: 'd', why: { en: 'Not taken.' } }])
  expect(await tasksOf(there.maker)).toEqual(['exchange.refused'])
})

/** Builds a package as an attacker with the extranet's keys could. */
const forged = (stamp: number, more: Partial<Letter>, secrets = outer.app.services.secrets) =>
  seal('extranet', secrets, cardOf('intranet', inner.app.services.secrets), { ...mark, stamp }, { ...letter, ...more })

test("contents are purged once all of the other zone's backups have them, and a later request reports EMPTIED", async () => {
  await say('i', 'erased since')
  const params = { packageId: await approved(here) }
  const older = (column: string, days: number) =>
    outer.inside((ctx) =>
      ctx.query(sql`update exchange.package set ${sql.ref(column)} = ${sql.ref(column)} - make_interval(days => ${days})`),
    )
  const receipt = async () => bring(await download(inner, there.maker), here)
  const file = () => download(outer, here.maker, params.packageId)
  const holdsIt = async () => (await describeFile(await file(), outer.app.services.secrets)).lines.join().includes('erased since')
  const restore = () =>
    inner.inside((ctx) => ctx.query(sql`delete from exchange.held where stamp = (select max(stamp) from exchange.held)`))
  const { digest } = await here.maker.call(op.getSummary, { params })
  await older('made_at', 99)
  await bring(await file())
  await receipt()
  await older('confirmed_at', 40)
  await restore()
  expect([await receipt(), await holdsIt()], 'a restore that is heard of late').toEqual([['RECEIPT', 'THEY_WERE_RESTORED', 'ASKED'], true])
  await bring(await file())
  await receipt()
  await older('confirmed_at', 34)
  await receipt()
  expect(await holdsIt(), 'the days count anew').toBe(true)
  await older('confirmed_at', 2)
  await receipt()
  expect(await holdsIt()).toBe(false)
  expect(await here.maker.call(op.getSummary, { params })).toEqual({ digest, parts: [{ words: words.words, count: 1, items: [] }] })
  await restore()
  expect([await receipt(), await bring(await file())]).toEqual([['RECEIPT', 'THEY_WERE_RESTORED', 'ASKED', 'EMPTIED'], ['TAKEN']])
})

test('rosters are packed after other items', async () => {
  const roster = { stream: 'roster', key: randomUUID(), valueSealed: outer.app.services.secrets.seal('null') }
  await outer.inside((ctx) => ctx.query(insert('exchange.outgoing', roster)))
  await say('j', 'x')
  const params = { packageId: await approved(here) }
  expect((await here.maker.call(op.getSummary, { params })).parts[0]?.words).toEqual(words.words)
  await bring(await download(outer, here.maker, params.packageId))
})

test('invisible characters are removed from a notice, and a package with a withdrawn notice cannot be approved', async () => {
  const [id, { services }, params] = [randomUUID(), inner.app, { packageId: randomUUID() }]
  const notice = { id, organisationId: id, title: '公示', text: '李\u200B明\u{E0041}\uFE01', fromOn: '2026-03-02', untilOn: '2026-03-09' }
  await inner.inside((ctx) => release(ctx, services, notice))
  await there.maker.call(op.makePackage, { params, body: {} })
  const { digest, parts } = await there.approver.call(op.getSummary, { params })
  expect.soft(parts[0]?.items[0]?.whole).toContain('"李明"')
  await inner.inside((ctx) => withdrawNotice(ctx, services, id))
  expect((await there.approver.refusal(op.approvePackage, { params, body: { digest } })).code).toBe('STALE_VERSION')
  await there.approver.call(op.unpackPackage, { params, body: { keptBack: [] } })
})

test('a signed file with an invalid payload does not block other files in the folder', async () => {
  const folder = join(outer.dataDir, 'poisoned')
  mkdirSync(folder)
  const item = { stream: 'words', key: 'g', value: 'x' }
  writeFileSync(join(folder, '1'), await forged(2, { items: [item, item] }))
  writeFileSync(join(folder, '2'), await forged(3, { items: [{ ...item, key: '\0' }] }))
  writeFileSync(join(folder, '3'), await disc('g', 'good'))
  await runJobBatch(inner.app.jobsPool, watchFolders({ ...inner.app.services, exchangeFolders: { inward: folder } }))
  await enterAll(inner)
  expect([readdirSync(folder), kept.get('g')]).toEqual([['seen'], 'good'])
})

test('a package made before re-pairing cannot restore a stolen key', async () => {
  const [keys, second] = [newKeys(), newKey()]
  const card = cardOf('extranet', new Secrets({ ...keys, sign: { 2: second } }))
  const stamp = (await inner.inside(async (ctx) => ctx.now.getTime())) + 1
  const old = await forged(stamp, { receipt: { stamp, runs: [], refused: 0 } }, new Secrets({ ...keys, sign: { ...keys.sign, 2: second } }))
  await there.maker.call(op.offerCard, { body: { card: writeCard(card) } })
  await there.approver.call(op.confirmCard, { body: { fingerprint: fingerprintOf(card) } })
  await bring(old)
  expect((await there.maker.call(op.getExchange)).pairedWith).toBe(fingerprintOf(card))
})

test('far-future timestamps do not block outgoing files, and re-pairing clears them', async () => {
  await pair(outer, inner)
  const end = Number.MAX_SAFE_INTEGER
  await bring(
    await forged(end, { receipt: { stamp: end, runs: [[0, end]], refused: 7 }, items: [{ stream: 'words', key: 'h', value: 'lie' }] }),
  )
  expect.soft((await bring(await download(inner, there.maker), here))[0]).toBe('RECEIPT')
  await pair(outer, inner)
  await bring(await disc('h', 'true'))
  expect([kept.get('h'), (await there.maker.call(op.getExchange)).refusedThere]).toEqual(['true', 0])
})
