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
import {
  createApprovedPackage,
  transferPackages,
  downloadExchangeFile,
  applyImportedItems,
  signInExchangeOfficers,
  pairZones,
} from '../../../test/drivers/exchange.ts'
import { loadZone } from '../../../zoneModules.ts'
import { describeFile } from './describe.ts'
import { keyCardOf, sha256Hex, fingerprintOf, type PackagePayload, decodePackage, encodePackage, encodeKeyCard } from './envelope.ts'
import { watchFoldersJob } from './folders.ts'
import { releaseNotice, withdrawNotice } from './notice.ts'
import { sendToOtherZone, type Stream, streamsHook } from './streams.ts'

let extranet: TestApp
let intranet: TestApp
let extranetOfficers: Awaited<ReturnType<typeof signInExchangeOfficers>>
let intranetOfficers: typeof extranetOfficers
const received = new Map<string, string | null>()
const testStream: Stream<string> = {
  name: 'words',
  words: { zh: '词', en: 'Words' },
  from: 'extranet',
  schema: z.string(),
  line: (value) => value,
  async receive(_ctx, _services, key, value) {
    if (value === 'bad') throw domainError('REFUSED', '不收。', 'Not taken.')
    received.set(key, value)
  },
}
const sendItem = (key: string, value: string) =>
  extranet.inside((ctx) => sendToOtherZone(ctx, extranet.app.services, testStream, key, value))
const exportItem = async (key: string, value: string) => {
  await sendItem(key, value)
  return downloadExchangeFile(extranet, extranetOfficers.maker, await createApprovedPackage(extranetOfficers))
}
const importPackage = async (body: Buffer, to = intranetOfficers) => {
  const { findings } = await to.maker.call(op.importFile, { body })
  await applyImportedItems(intranet)
  return findings.map(({ code }) => code)
}
const states = async () => (await extranetOfficers.maker.call(op.getExchange)).packages.map(({ state }) => state)
const tasksOf = async (person: Person) =>
  (await person.call(listMyTasks)).items.map(({ kind }) => kind).filter((kind) => kind.startsWith('exchange.'))
const [mark, letter] = [
  { number: 1, stamp: 1, previous: 0 },
  { code: '', receipt: { stamp: 1, runs: [], refused: 0 }, items: [] },
]

beforeAll(async () => {
  const wordsModule: Module = { name: 'words', tables: [], hooks: [streamsHook.implement(testStream.name, testStream)] }
  extranet = await createTestApp(undefined, { modules: [...(await loadZone('extranet')).modules, wordsModule] })
  intranet = await createTestApp([], { zone: 'intranet', spoilt: true, modules: [...(await loadZone('intranet')).modules, wordsModule] })
  await pairZones(extranet, intranet)
  extranetOfficers = await signInExchangeOfficers(extranet)
  intranetOfficers = await signInExchangeOfficers(intranet)
})
afterAll(async () => {
  await intranet.close()
  await extranet.close()
})

test('a missing package is requested, overwrites nothing newer when it arrives, and is ignored the second time @main', async () => {
  const [old, fresh] = [await exportItem('a', 'old'), await exportItem('a', 'new')]
  expect(await importPackage(fresh)).toEqual(['TAKEN', 'GAP'])
  expect(await importPackage(await downloadExchangeFile(intranet, intranetOfficers.maker), extranetOfficers)).toEqual(['RECEIPT', 'ASKED'])
  expect(await states()).toEqual(['CONFIRMED', 'ASKED'])
  expect([await importPackage(old), await importPackage(old), received.get('a')]).toEqual([['LATE'], ['TWICE'], 'new'])
  expect((await extranetOfficers.maker.refusal(op.typeCode, { body: { code: '0000-0000' } })).code).toBe('WRONG_CODE')
  await extranetOfficers.maker.call(op.typeCode, {
    body: { code: (await intranetOfficers.maker.call(op.getExchange)).code?.text.toLowerCase() ?? '' },
  })
  expect(await states()).toEqual(['CONFIRMED', 'CONFIRMED'])
})

test('damaged, forged, returned, misaddressed and unknown-sender files each get their own finding', async () => {
  const file = await exportItem('b', 'secret')
  const [ours, theirs, stranger] = [extranet.app.services.secrets, intranet.app.services.secrets, new Secrets(newKeys())]
  expect(await importPackage(Buffer.from(file.map((byte, n) => (n === 900 ? byte ^ 1 : byte))))).toEqual(['DAMAGED'])
  const altered = file.subarray(0, -65).toString().replace('"number":', '"number":1')
  expect(await importPackage(Buffer.from(`${altered}${sha256Hex(altered)}\n`))).toEqual(['FORGED'])
  expect(await importPackage(file, extranetOfficers)).toEqual(['CARRIED_BACK'])
  expect(await importPackage(await encodePackage('extranet', ours, keyCardOf('intranet', stranger), mark, letter))).toEqual(['WRONG_ZONE'])
  expect(await importPackage(await encodePackage('extranet', stranger, keyCardOf('intranet', theirs), mark, letter))).toEqual([
    'UNKNOWN_SENDER',
  ])
  expect((await describeFile(file)).lines.join()).not.toContain('secret')
  expect((await describeFile(file, ours)).lines.join()).toContain('secret')
  expect((await describeFile(file, ours, 'AAAA')).isSound).toBe(false)
  expect((await describeFile(file.subarray(0, 900))).lines.join()).not.toMatch(/导入|import/)
  expect([received.has('b'), await importPackage(file)]).toEqual([false, ['TAKEN']])
})

test('two databases converge in each of 24 rounds of random deliveries', async () => {
  let state = 22
  const below = (n: number) => (state = (state * 48271) % 2147483647) % n
  const written = new Map<string, string>()
  for (let round = 0; round < 24; round++) {
    const files: Buffer[] = []
    for (const value of [`${round}a`, `${round}b`]) {
      const key = `k${below(2)}`
      written.set(key, value)
      files.push(await exportItem(key, value))
    }
    const seen = new Set<Buffer>()
    for (const file of [files[below(3)], files[below(3)]].filter((one) => one !== undefined)) {
      expect((await importPackage(file))[0] === 'TWICE').toBe(seen.has(file))
      seen.add(file)
    }
    await importPackage(await downloadExchangeFile(intranet, intranetOfficers.maker), extranetOfficers)
    const lacking = (await extranetOfficers.maker.call(op.getExchange)).packages.filter((one) => one.state !== 'CONFIRMED')
    for (const { id } of lacking) await importPackage(await downloadExchangeFile(extranet, extranetOfficers.maker, id))
    expect(Object.fromEntries(received)).toMatchObject(Object.fromEntries(written))
  }
})

test('packages still open after both zones rotate their keys', async () => {
  const [a, b] = [newKeys(), newKeys()]
  const rotated = (keys: typeof a) =>
    new Secrets({ ...keys, sign: { ...keys.sign, 2: newKey() }, package: { ...keys.package, 2: newKey() } })
  const file = await encodePackage('extranet', rotated(a), keyCardOf('intranet', new Secrets(b)), mark, letter)
  expect(await decodePackage('intranet', rotated(b), keyCardOf('extranet', new Secrets(a)), file)).toMatchObject({ letter })
})

test("a package needs a second person's approval, and only officers at the top can handle it", async () => {
  await sendItem('c', 'x')
  const params = { packageId: randomUUID() }
  await extranetOfficers.maker.call(op.makePackage, { params, body: {} })
  const { digest } = await extranetOfficers.maker.call(op.getSummary, { params })
  expect((await extranetOfficers.maker.refusal(op.approvePackage, { params, body: { digest } })).code).toBe('SAME_PERSON')
  expect((await extranetOfficers.maker.refusal(op.getPackageFile, { params })).code).toBe('NOT_APPROVED')
  expect((await (await extranet.signIn('EXCHANGE_OFFICER', '甲县委')).refusal(op.getSummary, { params })).code).toBe('NOT_AT_TOP')
  await extranetOfficers.approver.call(op.unpackPackage, { params, body: { keptBack: [] } })
  await transferPackages(extranet, intranet)
  expect(received.get('c')).toBe('x')
})

test('data that is not on the export allowlist is rejected on sending and on import', async () => {
  const { services } = intranet.app
  await expect(
    intranet.inside((ctx) => sendToOtherZone(ctx, services, { ...testStream, from: 'intranet' }, randomUUID(), 'x')),
  ).rejects.toThrow('released')
  const items = [{ stream: 'notice', key: randomUUID(), value: { title: 'x', birthday: 'y' } }]
  const file = await encodePackage('intranet', services.secrets, keyCardOf('extranet', extranet.app.services.secrets), mark, {
    ...letter,
    items,
  })
  expect(await importPackage(file, extranetOfficers)).toEqual(['TAKEN', 'NOT_RELEASED'])
})

test('disallowed rows inserted directly into the outbox are dropped at packing, and the rest is shown in full', async () => {
  const [key, { secrets }] = [randomUUID(), intranet.app.services]
  const rows = [
    { stream: 'notice', key, value: { title: 'x' } },
    { stream: 'notice', key: randomUUID(), value: { title: 'x', birthday: 'y' } },
    { stream: 'cadre', key: randomUUID(), value: { title: 'x' } },
  ].map(({ value, ...which }) => ({ ...which, valueSealed: secrets.seal(JSON.stringify(value)) }))
  await intranet.inside((ctx) => ctx.query(insert('exchange.outgoing', rows)))
  const params = { packageId: randomUUID() }
  await intranetOfficers.maker.call(op.makePackage, { params, body: {} })
  const { parts } = await intranetOfficers.approver.call(op.getSummary, { params })
  expect(parts.flatMap(({ items }) => items)).toMatchObject([{ key, whole: '{"title":"x"}' }])
  await intranetOfficers.approver.call(op.unpackPackage, { params, body: { keptBack: [{ stream: 'notice', key }] } })
  const { waiting, journal, keptBack } = await intranetOfficers.maker.call(op.getExchange)
  expect([waiting, journal[0]?.code, keptBack]).toMatchObject([[], 'NOT_RELEASED', [{ key }]])
  expect.soft(await tasksOf(intranetOfficers.maker)).toEqual(['exchange.kept'])
  // One officer cannot suppress an item: the other sees it and can queue it again.
  await intranetOfficers.maker.call(op.putBack, { body: { stream: 'notice', key } })
  expect(await intranetOfficers.maker.call(op.getExchange)).toMatchObject({ waiting: [{ count: 1 }], keptBack: [] })
  await intranet.inside((ctx) => ctx.query(sql`delete from exchange.outgoing`))
})

test('each step appears on 今天 of the officers who can take it', async () => {
  const today = async () => [await tasksOf(extranetOfficers.maker), await tasksOf(extranetOfficers.approver)]
  await sendItem('f', 'x')
  expect(await today()).toEqual([['exchange.make'], ['exchange.make']])
  const params = { packageId: randomUUID() }
  await extranetOfficers.maker.call(op.makePackage, { params, body: {} })
  expect(await today()).toEqual([[], ['exchange.approve']])
  await extranetOfficers.approver.call(op.approvePackage, {
    params,
    body: { digest: (await extranetOfficers.approver.call(op.getSummary, { params })).digest },
  })
  expect(await today()).toEqual([['exchange.carry'], ['exchange.carry']])
  const late = await downloadExchangeFile(extranet, extranetOfficers.maker, params.packageId)
  expect(await today()).toEqual([[], []])
  await extranet.inside((ctx) =>
    ctx.query(sql`update exchange.package set made_at = made_at - interval '7 days' where id = ${params.packageId}`),
  )
  expect(await tasksOf(extranetOfficers.maker)).toEqual(['exchange.silent'])
  await importPackage(await exportItem('f', 'y'))
  expect(await tasksOf(intranetOfficers.maker)).toEqual(['exchange.missing'])
  await importPackage(late)
  await intranetOfficers.maker.call(op.offerCard, { body: { card: (await extranetOfficers.maker.call(op.getExchange)).card } })
  expect([await tasksOf(intranetOfficers.maker), await tasksOf(intranetOfficers.approver)]).toEqual([[], ['exchange.pair']])
})

test('folder import waits for a partial file, logs an invalid file, and continues past a rejected item', async () => {
  const folder = join(extranet.dataDir, 'diode')
  mkdirSync(folder)
  writeFileSync(join(folder, 'half.yglx'), 'yigongli exchange 1\n')
  // The file system stamps files with the real time, also when the test's clock is shifted.
  utimesSync(join(folder, 'half.yglx'), new Date(), new Date())
  writeFileSync(join(folder, 'junk'), 'junk')
  utimesSync(join(folder, 'junk'), 1, 1)
  await sendItem('d', 'bad')
  await sendItem('e', 'good')
  await createApprovedPackage(extranetOfficers)
  await runJobBatch(extranet.app.jobsPool, watchFoldersJob({ ...extranet.app.services, exchangeFolders: { outward: folder } }))
  await runJobBatch(intranet.app.jobsPool, watchFoldersJob({ ...intranet.app.services, exchangeFolders: { inward: folder } }))
  await applyImportedItems(intranet)
  const { refused, journal } = await intranetOfficers.maker.call(op.getExchange)
  expect([readdirSync(folder).toSorted(), received.get('e'), journal[0]?.code]).toEqual([['half.yglx', 'seen'], 'good', 'NOT_A_PACKAGE'])
  expect(refused).toMatchObject([{ key: 'd', why: { en: 'Not taken.' } }])
  expect(await tasksOf(intranetOfficers.maker)).toEqual(['exchange.refused'])
})

/** Builds a package as an attacker with the extranet's keys could. */
const forgePackage = (stamp: number, more: Partial<PackagePayload>, secrets = extranet.app.services.secrets) =>
  encodePackage('extranet', secrets, keyCardOf('intranet', intranet.app.services.secrets), { ...mark, stamp }, { ...letter, ...more })

test("contents are purged once all of the other zone's backups have them, and a later request reports EMPTIED", async () => {
  await sendItem('i', 'erased since')
  const params = { packageId: await createApprovedPackage(extranetOfficers) }
  const older = (column: string, days: number) =>
    extranet.inside((ctx) =>
      ctx.query(sql`update exchange.package set ${sql.ref(column)} = ${sql.ref(column)} - make_interval(days => ${days})`),
    )
  const receipt = async () => importPackage(await downloadExchangeFile(intranet, intranetOfficers.maker), extranetOfficers)
  const file = () => downloadExchangeFile(extranet, extranetOfficers.maker, params.packageId)
  const holdsIt = async () => (await describeFile(await file(), extranet.app.services.secrets)).lines.join().includes('erased since')
  const restore = () =>
    intranet.inside((ctx) => ctx.query(sql`delete from exchange.held where stamp = (select max(stamp) from exchange.held)`))
  const { digest } = await extranetOfficers.maker.call(op.getSummary, { params })
  await older('made_at', 99)
  await importPackage(await file())
  await receipt()
  await older('confirmed_at', 40)
  await restore()
  expect([await receipt(), await holdsIt()], 'a restore that is reported late').toEqual([['RECEIPT', 'THEY_WERE_RESTORED', 'ASKED'], true])
  await importPackage(await file())
  await receipt()
  await older('confirmed_at', 34)
  await receipt()
  expect(await holdsIt(), 'the retention period restarts').toBe(true)
  await older('confirmed_at', 2)
  await receipt()
  expect(await holdsIt()).toBe(false)
  expect(await extranetOfficers.maker.call(op.getSummary, { params })).toEqual({
    digest,
    parts: [{ words: testStream.words, count: 1, items: [] }],
  })
  await restore()
  expect([await receipt(), await importPackage(await file())]).toEqual([['RECEIPT', 'THEY_WERE_RESTORED', 'ASKED', 'EMPTIED'], ['TAKEN']])
})

test('rosters are packed after other items', async () => {
  const roster = { stream: 'roster', key: randomUUID(), valueSealed: extranet.app.services.secrets.seal('null') }
  await extranet.inside((ctx) => ctx.query(insert('exchange.outgoing', roster)))
  await sendItem('j', 'x')
  const params = { packageId: await createApprovedPackage(extranetOfficers) }
  expect((await extranetOfficers.maker.call(op.getSummary, { params })).parts[0]?.words).toEqual(testStream.words)
  await importPackage(await downloadExchangeFile(extranet, extranetOfficers.maker, params.packageId))
})

test('invisible characters are removed from a notice, and a package with a withdrawn notice cannot be approved', async () => {
  const [id, { services }, params] = [randomUUID(), intranet.app, { packageId: randomUUID() }]
  const notice = { id, organisationId: id, title: '公示', text: '李\u200B明\u{E0041}\uFE01', fromOn: '2026-03-02', untilOn: '2026-03-09' }
  await intranet.inside((ctx) => releaseNotice(ctx, services, notice))
  await intranetOfficers.maker.call(op.makePackage, { params, body: {} })
  const { digest, parts } = await intranetOfficers.approver.call(op.getSummary, { params })
  expect.soft(parts[0]?.items[0]?.whole).toContain('"李明"')
  await intranet.inside((ctx) => withdrawNotice(ctx, services, id))
  expect((await intranetOfficers.approver.refusal(op.approvePackage, { params, body: { digest } })).code).toBe('STALE_VERSION')
  await intranetOfficers.approver.call(op.unpackPackage, { params, body: { keptBack: [] } })
})

test('a signed file with an invalid payload does not block other files in the folder', async () => {
  const folder = join(extranet.dataDir, 'poisoned')
  mkdirSync(folder)
  const item = { stream: 'words', key: 'g', value: 'x' }
  writeFileSync(join(folder, '1'), await forgePackage(2, { items: [item, item] }))
  writeFileSync(join(folder, '2'), await forgePackage(3, { items: [{ ...item, key: '\0' }] }))
  writeFileSync(join(folder, '3'), await exportItem('g', 'good'))
  await runJobBatch(intranet.app.jobsPool, watchFoldersJob({ ...intranet.app.services, exchangeFolders: { inward: folder } }))
  await applyImportedItems(intranet)
  expect([readdirSync(folder), received.get('g')]).toEqual([['seen'], 'good'])
})

test('a package made before re-pairing cannot restore a stolen key', async () => {
  const [keys, second] = [newKeys(), newKey()]
  const card = keyCardOf('extranet', new Secrets({ ...keys, sign: { 2: second } }))
  const stamp = (await intranet.inside(async (ctx) => ctx.now.getTime())) + 1
  const old = await forgePackage(
    stamp,
    { receipt: { stamp, runs: [], refused: 0 } },
    new Secrets({ ...keys, sign: { ...keys.sign, 2: second } }),
  )
  await intranetOfficers.maker.call(op.offerCard, { body: { card: encodeKeyCard(card) } })
  await intranetOfficers.approver.call(op.confirmCard, { body: { fingerprint: fingerprintOf(card) } })
  await importPackage(old)
  expect((await intranetOfficers.maker.call(op.getExchange)).pairedWith).toBe(fingerprintOf(card))
})

test('far-future timestamps do not block outgoing files, and re-pairing clears them', async () => {
  await pairZones(extranet, intranet)
  const end = Number.MAX_SAFE_INTEGER
  await importPackage(
    await forgePackage(end, {
      receipt: { stamp: end, runs: [[0, end]], refused: 7 },
      items: [{ stream: 'words', key: 'h', value: 'lie' }],
    }),
  )
  expect.soft((await importPackage(await downloadExchangeFile(intranet, intranetOfficers.maker), extranetOfficers))[0]).toBe('RECEIPT')
  await pairZones(extranet, intranet)
  await importPackage(await exportItem('h', 'true'))
  expect([received.get('h'), (await intranetOfficers.maker.call(op.getExchange)).refusedThere]).toEqual(['true', 0])
})
