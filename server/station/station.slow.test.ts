/** Runs a real station node process between two clerks and the platform, over a connection that the tests interrupt (docs/adr/0031). */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { request } from 'node:https'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { exportJWK, generateKeyPair } from 'jose'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getCase, listCases, openCase, takeStep } from '#contract/core/cases'
import { getCounterKey } from '#contract/core/counter'
import { getFile } from '#contract/portal/files'
import { me, revokeSession, signOut } from '#contract/portal/identity'
import { listParcels, putParcel, removeParcel } from '#contract/node'
import type { Operation } from '#contract/operation'
import { getPackageKeys, putDeviceKey, putPackage, putPackedFile } from '#contract/portal/packages'
import { callTicket, getCalls, getQueue, putQueue, putTicket } from '#contract/public-services/stations'
import { putAct } from '#contract/portal/sync'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { type App, sql } from '#platform'
import { type ParcelKeys, parcelsOf, readNote } from '../../web/console/core/cases/counter/parcels.ts'
import { buildOpenCaseInput, buildStepInput } from '../../web/console/core/cases/counter/commands.ts'
import { createCommand, SeenVersions } from '../../web/shared/offline/command.ts'
import type { PendingCommand } from '../../web/shared/offline/syncProtocol.ts'
import { encryptPackageFile } from '../../web/shared/package/encryption.ts'
import { createApplicant, subsidyApplication } from '../test/simulations/counterSimulation.ts'
import { deskAt, seedOffices } from '../test/fixtures/offices.ts'
import type { StationState } from './disk.ts'

const [town, village] = ['532530102000', '532530102201']
const projectRoot = fileURLToPath(new URL('../..', import.meta.url))
const scan = Buffer.from(`%PDF-1.4 ${'a page of her papers '.repeat(20_000)}`)

let testApp: TestApp
let params: { organisationId: string }
/** These clerks call the platform directly, or through the node with `.on(atNode)`. */
let [luo, pan, elsewhere] = [] as unknown as [Person, Person, Person]
let keys: ParcelKeys
let node: ChildProcess
let origin: string
let folder: string

/** The state of the TCP proxy to the platform: it forwards, refuses, or never responds. */
let linkState: 'up' | 'cut' | 'silent' = 'up'
let tcpProxy: Server
const sockets = new Set<Socket>()

function setLinkState(to: typeof linkState): void {
  linkState = to
  for (const socket of sockets) socket.destroy()
}

const portOf = (server: Pick<Server, 'address'>) => (server.address() as AddressInfo).port

async function startNode(): Promise<void> {
  const env = {
    ...process.env,
    PLATFORM_URL: `http://127.0.0.1:${portOf(tcpProxy)}`,
    PUBLIC_URL: origin,
    OFFICE_ID: params.organisationId,
    HOST: '127.0.0.1',
    DATA_DIR: folder,
  }
  const child = spawn(process.execPath, ['server/station/main.ts'], { cwd: projectRoot, env, stdio: ['ignore', 'pipe', 'inherit'] })
  node = child
  await once(child.stdout, 'data')
}

async function killNode(): Promise<void> {
  node.kill('SIGKILL')
  await once(node, 'exit')
}

async function restart(change: (state: StationState) => Partial<StationState>): Promise<void> {
  await killNode()
  const file = join(folder, 'state.json')
  const state = JSON.parse(readFileSync(file, 'utf8')) as StationState
  try {
    writeFileSync(file, JSON.stringify({ ...state, ...change(state) }))
  } finally {
    await startNode()
  }
}

/** Sends a request to the node, trusting only the node's certificate. */
async function send(method: string, path: string, headers: object, body?: Buffer) {
  const outgoing = request(origin, {
    method,
    path,
    headers: { origin, ...headers },
    ca: readFileSync(join(folder, 'station.crt')),
    agent: false,
  })
  const [response] = (await once(outgoing.end(body), 'response')) as [IncomingMessage]
  const rawPayload = await buffer(response)
  return {
    statusCode: response.statusCode,
    headers: response.headers,
    rawPayload,
    json: () => JSON.parse(rawPayload.toString()) as unknown,
  }
}

const atNode = {
  inject: ({ method, url, headers, payload }: { method: string; url: string; headers: object; payload?: object }) =>
    payload === undefined
      ? send(method, url, headers)
      : send(method, url, { ...headers, 'content-type': 'application/json' }, Buffer.from(JSON.stringify(payload))),
} as unknown as App['http']

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  const desk = await deskAt(testApp, '罗小琴', town)
  luo = desk.person
  pan = (await deskAt(testApp, '盘小梅', town)).person
  elsewhere = (await deskAt(testApp, '李外乡', '532301000000')).person
  params = { organisationId: desk.organisationId }
  await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
  tcpProxy = createServer((near) => {
    const far = linkState === 'up' ? connect(portOf(testApp.app.http.server), '127.0.0.1') : undefined
    for (const socket of far === undefined ? [near] : [near, far]) sockets.add(socket.on('error', () => {}))
    if (far !== undefined) near.pipe(far).pipe(near)
    if (linkState === 'cut') near.destroy()
  })
  const free = createServer()
  for (const server of [tcpProxy, free]) await once(server.listen(0, '127.0.0.1'), 'listening')
  origin = `https://127.0.0.1:${portOf(free)}`
  await once(free.close(), 'close')
  folder = join(testApp.dataDir, 'station')
  await startNode()
  keys = await keysOf(luo.on(atNode))
})

async function keysOf(clerk: Person): Promise<ParcelKeys> {
  const { publicKey, privateKey } = await generateKeyPair('ES256')
  const { x = '', y = '' } = await exportJWK(publicKey)
  const { keyId } = await clerk.call(putDeviceKey, { body: { kty: 'EC', crv: 'P-256', x, y } })
  const [{ seal }, { key }] = await Promise.all([clerk.call(getPackageKeys), clerk.call(getCounterKey, { params })])
  return { accountId: clerk.accountId, device: { keyId, privateKey }, platform: seal, counter: key }
}

afterAll(async () => {
  await killNode()
  setLinkState('cut')
  tcpProxy.close()
  await testApp.close()
})

const statusOf = async (person: Person, operation: Operation = getQueue) => (await person.on(atNode).ask(operation, { params })).status
const takeTicket = async (person: Person, lane: 'USUAL' | 'FIRST', ticketId = randomUUID()) =>
  (await person.on(atNode).call(putTicket, { params: { ...params, ticketId }, body: { lane } })).number

test('exits and lists the errors when settings are missing or invalid', () => {
  const env = { ...process.env, PLATFORM_URL: '', PUBLIC_URL: 'http://192.168.1.5:8443' }
  const { status, stderr } = spawnSync(process.execPath, ['start.mjs', '--station'], { cwd: projectRoot, env, encoding: 'utf8' })
  expect(status).toBe(1)
  expect(stderr).toMatch(/PLATFORM_URL: .*address of the platform.*\n.*PUBLIC_URL: .*https.*\n.*OFFICE_ID: /)
})

test('admits only users whom the platform admits, rejects other origins, and proxies only to the platform', async () => {
  const [gone, leaving, late] = [
    await deskAt(testApp, '被撤销', town),
    await deskAt(testApp, '下班了', town),
    await deskAt(testApp, '来晚了', town),
  ]
  const everybody = [luo, pan, gone.person, leaving.person, elsewhere, testApp.stranger]
  expect(await Promise.all(everybody.map((person) => statusOf(person)))).toEqual([200, 200, 200, 200, 404, 401])
  await gone.person.call(revokeSession, { params: { sessionId: (await gone.person.call(me)).sessionId } })
  expect(await statusOf(gone.person)).toBe(401)
  await leaving.person.on(atNode).call(signOut)
  expect((await send('POST', '/api/sign-out', { ...pan.headers, origin: 'https://evil.example' })).statusCode).toBe(403)
  expect((await send('GET', 'http://evil.example/api/me', pan.headers)).statusCode).toBe(403)
  expect((await send('GET', '/api/me', { ...pan.headers, host: '127.0.0.1:1' })).json()).toMatchObject({ name: '盘小梅' })
  const wrong = await pan
    .on(atNode)
    .refusal(putParcel, { params: { ...params, parcelId: '../state.json' }, body: { packageId: null, sealed: 'x', note: null } })
  expect(wrong.fields).toMatchObject([{ path: 'params.parcelId' }])

  setLinkState('cut')
  const without = await Promise.all([...everybody, late.person].map((person) => statusOf(person, listParcels)))
  expect(without).toEqual([200, 200, 503, 503, 503, 503, 503])
  await expect(pan.on(atNode).ask(me)).rejects.toThrow('socket hang up')
  expect((await send('GET', '/console', {})).rawPayload.toString()).toContain('无法连接平台')
  setLinkState('up')
})

test('two desks share one queue through an outage and a restart, and the queue syncs back afterwards', async () => {
  await luo.call(putTicket, { params: { ...params, ticketId: randomUUID() }, body: { lane: 'USUAL' } })
  const calls = { params: { stationId: params.organisationId } }
  await expect.poll(async () => (await luo.on(atNode).call(getQueue, { params })).today.taken).toBe(1)
  setLinkState('silent')
  const id = randomUUID()
  expect((await Promise.all([takeTicket(luo, 'USUAL', id), takeTicket(pan, 'USUAL')])).toSorted((a, b) => a - b)).toEqual([2, 3])
  setLinkState('cut')
  expect(await takeTicket(pan, 'FIRST')).toBe(4)
  await killNode()
  await startNode()
  expect(await takeTicket(luo, 'USUAL', id)).toBeLessThan(4)
  await luo.on(atNode).call(callTicket, { params, body: { act: 'NEXT', desk: 1, number: null } })
  const { today } = await pan.on(atNode).call(callTicket, { params, body: { act: 'NEXT', desk: 2, number: null } })
  const screen = await testApp.stranger.on(atNode).call(getCalls, calls)
  expect(screen).toMatchObject({ called: [{ number: 4 }, { number: 1 }], waiting: [2, 3] })
  setLinkState('up')
  await expect.poll(() => statusOf(pan).then(() => testApp.stranger.call(getCalls, calls))).toEqual(screen)
  // The platform ignores an older copy of the queue, and rejects one with duplicate tickets.
  expect((await luo.call(putQueue, { params, body: { ...today, taken: 1, tickets: [] } })).today).toEqual(today)
  const twice = await luo.refusal(putQueue, { params, body: { ...today, tickets: [...today.tickets, ...today.tickets] } })
  expect(twice.fields).toMatchObject([{ path: 'body.tickets' }])
})

test('tickets missing from an uploaded queue become skipped and can be restored, and the upload is audited', async () => {
  const { today } = await pan.on(atNode).call(getQueue, { params })
  const without = { ...today, tickets: today.tickets.filter(({ number }) => number !== 2) }
  expect(await pan.on(atNode).call(putQueue, { params, body: without })).toMatchObject({ waiting: [{ number: 3 }], missed: [2] })
  const last = sql`select actor_name, row_count from platform.audit where operation = 'stations.putQueue' order by at desc limit 1`
  await expect.poll(() => testApp.inside((ctx) => ctx.find(last))).toEqual({ actorName: '盘小梅', rowCount: 1 })
  setLinkState('cut')
  expect((await pan.on(atNode).call(putQueue, { params, body: { ...today, tickets: [] } })).missed).toEqual([2, 3])
  const { waiting } = await luo.on(atNode).call(callTicket, { params, body: { act: 'BACK', desk: 1, number: 2 } })
  expect(waiting).toMatchObject([{ number: 2 }])
  setLinkState('up')
})

let seq = 0
const buildCommand = (operation: Operation, input: object, { postId } = luo): PendingCommand => ({
  ...createCommand(operation, input, { postId, sights: new SeenVersions() }),
  seq: (seq += 1),
})

test("parcels and scans survive a crash and arrive once without the clerk's computer, and the disk has no plaintext", async () => {
  const [granny, farmer, fileId] = [createApplicant(), createApplicant(), randomUUID()]
  const answers = {
    applicant: granny,
    account: '6230000000001234',
    delivery: 'ELECTRONIC',
    scans: [{ fileId, name: '户口簿.pdf', mediaType: 'application/pdf' }],
  }
  const application = { procedure: 'service.old-age-allowance', version: 1, areaCode: village, answers }
  const first = await buildOpenCaseInput(undefined, params.organisationId, application)
  const second = await buildOpenCaseInput(undefined, params.organisationId, subsidyApplication(farmer, village))
  const refused = await buildOpenCaseInput(
    undefined,
    params.organisationId,
    subsidyApplication({ ...createApplicant(), identityNumber: '1' }, village),
  )
  const acts = [
    buildCommand(openCase, first),
    buildCommand(takeStep, buildStepInput(first, 'accept', {})),
    buildCommand(openCase, refused),
    buildCommand(openCase, second),
  ]
  setLinkState('cut')
  const given = []
  for (const act of acts) {
    const note = { caseId: act.params['caseId'] ?? '', by: '罗小琴', at: act.deviceAt, name: granny.name }
    for await (const [parcelId, body] of parcelsOf(act, note, keys, () => Promise.resolve(new Blob([scan])))) {
      for (const _ of ['sent', 'and again']) await luo.on(atNode).call(putParcel, { params: { ...params, parcelId }, body })
      given.push(body)
    }
  }
  await killNode()
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
  const text = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8')).join('.')
  const decoded = text.split(/[^\w-]+/).map((part) => Buffer.from(part, 'base64url').toString())
  const token = luo.headers['cookie']?.split('=')[1] ?? ''
  const secrets = [granny.name, granny.identityNumber, '罗小琴', '户口簿', 'her papers', token, keys.counter]
  expect(secrets.filter((secret) => [text, ...decoded].some((part) => part.includes(secret)))).toEqual([])

  await startNode()
  const storedParcels = async () => (await pan.on(atNode).call(listParcels, { params })).items
  const remove = (parcelId = '') => pan.on(atNode).call(removeParcel, { params: { ...params, parcelId } })
  await remove(acts[0]?.id)
  const note = (await storedParcels())[1]?.note
  expect(await readNote(note ?? '', (await pan.call(getCounterKey, { params })).key)).toMatchObject({ name: granny.name, by: '罗小琴' })
  const ofVillage = await deskAt(testApp, '盘代办', village)
  const { key } = await ofVillage.person.call(getCounterKey, { params: { organisationId: ofVillage.organisationId } })
  expect(await readNote(note ?? '', key)).toBeUndefined()

  // Meanwhile another user delivers the last package.
  const { packageId = null, sealed = '' } = given.at(-1) ?? {}
  await elsewhere.call(putPackage, { params: { packageId: packageId ?? '' }, body: { sealed } })
  setLinkState('up')
  await expect.poll(async () => (await storedParcels()).every(({ stands }) => stands !== 'waiting')).toBe(true)
  expect((await storedParcels()).map(({ stands }) => stands)).toEqual(['arrived', 'arrived', 'arrived', 'refused', 'arrived'])
  await remove(acts[2]?.id)
  expect(await storedParcels()).toHaveLength(4)
  await expect.poll(() => readdirSync(join(folder, 'sealed'))).toEqual([])

  // The clerk's computer works again and sends the same commands.
  for (const { id, ...body } of acts)
    expect(await luo.on(atNode).call(putAct, { params: { actId: id }, body })).toMatchObject({ repeated: true })
  const { items } = await pan.call(listCases, { params, query: { view: 'all' } })
  expect(items.map(({ id }) => id).toSorted()).toEqual([first.params.caseId, second.params.caseId].toSorted())
  expect((await pan.call(getCase, { params: first.params })).entries.map(({ step }) => step)).toEqual(['open', 'accept'])
  expect(scan.equals((await luo.ask(getFile, { params: { fileId } })).body as Buffer)).toBe(true)
  expect((await pan.ask(getFile, { params: { fileId } })).status).toBe(404)
})

test('stores nothing for other offices, and limits the total size of notes', async () => {
  const { person, organisationId } = await deskAt(testApp, '外县人', '532301000000')
  const body = { packageId: null, sealed: 'x', note: 'n' }
  const submit = async (by: Person, to: object) =>
    (await by.on(atNode).ask(putParcel, { params: { ...params, ...to, parcelId: randomUUID() }, body })).status
  expect(await submit(person, { organisationId })).toBe(404)
  await person.on(atNode).call(getQueue, { params: { organisationId } })
  await restart((state) => {
    expect(JSON.stringify(state)).not.toContain(organisationId)
    return { parcels: state.parcels.map((one) => ({ ...one, note: 'n'.repeat(600_000) })) }
  })
  expect(await submit(pan, {})).toBe(507)
  await restart(() => ({ parcels: [] }))
})

test("one clerk cannot use up the other clerks' storage", async () => {
  setLinkState('cut')
  const body = { packageId: null, sealed: 'x', note: 'n' }
  const submit = async (by: Person) => (await by.on(atNode).ask(putParcel, { params: { ...params, parcelId: randomUUID() }, body })).status
  expect(await submit(pan)).toBe(200)
  await restart(({ parcels }) => ({ parcels: parcels.map((one) => ({ ...one, note: 'n'.repeat(1024 ** 2) })) }))
  setLinkState('up')
  expect([await submit(pan), await submit(await pan.elsewhere(testApp.app)), await submit(luo)]).toEqual([507, 507, 200])
  await restart(() => ({ parcels: [] }))
})

test('parcels stored before a session ended arrive after the clerk signs in again; later ones are rejected', async () => {
  const { person: bai } = await deskAt(testApp, '白小兰', town)
  const baiKeys = await keysOf(bai.on(atNode))
  await expect.poll(() => statusOf(bai)).toBe(200)
  setLinkState('cut')
  async function submit() {
    const scans = [{ fileId: randomUUID(), name: '户口簿.pdf', mediaType: 'application/pdf' }]
    const answers = { applicant: createApplicant(), account: '6230000000001234', delivery: 'ELECTRONIC', scans }
    const application = { procedure: 'service.old-age-allowance', version: 1, areaCode: village, answers }
    const opening = await buildOpenCaseInput(undefined, params.organisationId, application)
    const act = buildCommand(openCase, opening, bai)
    const note = { caseId: opening.params.caseId, by: '白小兰', at: act.deviceAt }
    for await (const [parcelId, body] of parcelsOf(act, note, baiKeys, () => Promise.resolve(new Blob([scan]))))
      await bai.on(atNode).call(putParcel, { params: { ...params, parcelId }, body })
    return opening.params
  }
  const before = await submit()
  await restart(({ parcels }) => ({ parcels: parcels.map((one) => ({ ...one, cameAt: one.cameAt - 5000 })) }))
  const { sessionId } = await bai.call(me)
  await bai.call(revokeSession, { params: { sessionId } })
  const after = await submit()
  setLinkState('up')
  const storedParcels = async () => (await pan.on(atNode).call(listParcels, { params })).items
  const stands = async () => (await storedParcels()).map((one) => one.stands)
  await expect.poll(stands).not.toContain('waiting')
  for (const { id } of await storedParcels()) await pan.on(atNode).call(removeParcel, { params: { ...params, parcelId: id } })
  expect(await stands()).toEqual(['paused', 'paused', 'paused', 'paused'])
  // Only the author may supply `keptAt`.
  const [{ id: fileId = '' } = {}, query] = [(await storedParcels())[2], { keptAt: new Date(Date.now() - 60_000).toISOString() }]
  const body = readFileSync(join(folder, 'sealed', fileId))
  expect((await pan.refusal(putPackedFile, { params: { fileId }, query, body })).code).toBe('PACKAGE_SESSION_ENDED')

  expect(await statusOf(await bai.elsewhere(testApp.app))).toBe(200)
  await expect.poll(stands).toEqual(['arrived', 'arrived', 'refused', 'refused'])
  expect(await Promise.all([before, after].map(async (one) => (await pan.ask(getCase, { params: one })).status))).toEqual([200, 404])
  await restart(() => ({ parcels: [] }))
})

test('a packed file needs a matching id and an active device key, and a rejected one is retried', async () => {
  const fileId = randomUUID()
  const packed = (device: ParcelKeys['device'], name = 'a.pdf') =>
    encryptPackageFile({ fileId, name }, new Blob([scan]), device, keys.platform)
  const refusal = async (sealed: string, id = fileId) =>
    (await pan.refusal(putPackedFile, { params: { fileId: id }, body: Buffer.from(sealed) })).code
  const { privateKey } = await generateKeyPair('ES256')
  expect(await refusal(await packed({ ...keys.device, privateKey }))).toBe('PACKAGE_KEY_UNKNOWN')
  expect(await refusal(await packed(keys.device), randomUUID())).toBe('INVALID')
  expect(await refusal(await packed({ ...keys.device, keyId: 'a\0' }))).toBe('PACKAGE_CONTENT')
  expect(await refusal(await packed(keys.device, 'a\0.pdf'))).toBe('PACKAGE_CONTENT')
  await luo.call(signOut)
  const sealed = await packed(keys.device)
  expect(await refusal(sealed)).toBe('PACKAGE_SESSION_ENDED')

  const stands = async () => (await pan.on(atNode).call(listParcels, { params })).items.map((one) => one.stands)
  await pan.on(atNode).call(putParcel, { params: { ...params, parcelId: fileId }, body: { packageId: null, sealed, note: null } })
  await expect.poll(stands).toEqual(['refused'])
  // Remove the cause of the rejection.
  await testApp.inside((ctx) => ctx.query(sql`update platform.session set expires_at = '2199-01-01' where account_id = ${luo.accountId}`))
  await restart(({ parcels }) => ({ parcels: parcels.map((one) => ({ ...one, triedAt: one.triedAt - 3_600_000 })) }))
  await expect.poll(stands).toEqual(['arrived'])
})

test('after 3 days offline ticket numbers restart at 1, and after 15 days cached sign-ins expire', async () => {
  setLinkState('cut')
  const later = (days: number) => restart(({ offsetMs }) => ({ offsetMs: offsetMs + days * 86_400_000 }))
  await later(3)
  expect(await takeTicket(pan, 'USUAL')).toBe(1)
  await later(12)
  expect(await statusOf(pan)).toBe(503)
})
