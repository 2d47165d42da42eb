/** Files: type sniffing, removal of location and device metadata, and deduplication. */
import { createHash, randomUUID } from 'node:crypto'
import { readFile, rm, stat, utimes } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import sharp from 'sharp'
import { getFile, putFile } from '#contract/portal/files'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { sql, anonymousOwner, deleteFiles } from '#platform'
import { readStoredFile } from '../operations/ranges.ts'
import { createTaggedAudio, createTaggedMp3, createWavTone } from '../../test/fixtures/audio.ts'
import { createCompoundFile, createRtf, createZipWithParts } from '../../test/fixtures/officeFiles.ts'

let testApp: TestApp
let person: Person

beforeAll(async () => {
  testApp = await createTestApp()
  person = await testApp.signIn('MEMBER', '甲村党支部')
})

afterAll(() => testApp.close())

const upload = (bytes: Buffer, name = 'a.jpg', fileId: string = randomUUID(), by = person) =>
  by.ask(putFile, { params: { fileId }, query: { name }, body: bytes })
const download = async (fileId: string, by = person): Promise<Buffer> => (await by.ask(getFile, { params: { fileId } })).body as Buffer
const picture = (width = 40, height = 20) => sharp({ create: { width, height, channels: 3, background: '#c33' } })
const idOf = (response: { body: unknown }) => (response.body as { id: string }).id

const ageReservations = () => testApp.inside((ctx) => ctx.query(sql`update platform.pending_key set due_at = due_at - interval '25 hours'`))

/** A photo with location, author and device metadata. */
const photo = () =>
  picture()
    .jpeg()
    .withExif({
      IFD0: { Make: 'SecretPhone', Artist: 'Zhang San' },
      IFD3: { GPSLatitudeRef: 'N', GPSLatitude: '22/1 46/1 0/1', GPSLongitudeRef: 'E', GPSLongitude: '103/1 13/1 0/1' },
    })
    .toBuffer()

describe('a picture', () => {
  test('loses its location, device and author metadata', async () => {
    const sent = await photo()
    expect(sent.toString('latin1')).toContain('SecretPhone')
    const response = await upload(sent)
    expect(response).toMatchObject({ status: 200, body: { mediaType: 'image/jpeg', name: 'a.jpg' } })
    const stored = await download(idOf(response))
    const { exif, xmp, iptc, icc } = await sharp(stored).metadata()
    expect({ exif, xmp, iptc, icc }).toEqual({ exif: undefined, xmp: undefined, iptc: undefined, icc: undefined })
    for (const secret of ['SecretPhone', 'Zhang San', 'Exif']) expect(stored.toString('latin1')).not.toContain(secret)
  })

  test.each(['p3', 'cmyk'])('with a %s profile keeps its colour', async (profile) => {
    const sent = await picture()
      .toColourspace(profile === 'cmyk' ? 'cmyk' : 'srgb')
      .withIccProfile(profile)
      .jpeg()
      .toBuffer()
    const pixels = await sharp(await download(idOf(await upload(sent))))
      .raw()
      .toBuffer()
    // This red is slightly outside the range of printing inks.
    const tolerance = profile === 'cmyk' ? 20 : 5
    for (const [n, value] of [0xcc, 0x33, 0x33].entries()) expect(Math.abs(pixels.readUInt8(n) - value)).toBeLessThan(tolerance)
  })

  test('with an EXIF orientation is rotated upright', async () => {
    const sent = await picture().jpeg().withMetadata({ orientation: 6 }).toBuffer()
    const { width, height, orientation } = await sharp(await download(idOf(await upload(sent)))).metadata()
    expect({ width, height, orientation }).toEqual({ width: 20, height: 40, orientation: undefined })
  })

  test.each([
    ['png', 'image/png'],
    ['webp', 'image/webp'],
  ] as const)('in %s format is accepted regardless of its file name', async (format, mediaType) => {
    expect(await upload(await picture().toFormat(format).toBuffer(), '文件.exe')).toMatchObject({
      status: 200,
      body: { mediaType, name: '文件.exe' },
    })
  })

  test('that is damaged or truncated is rejected with advice', async () => {
    const whole = await picture(400, 400).jpeg().toBuffer()
    for (const bytes of [
      whole.subarray(0, whole.length / 2),
      Buffer.concat([whole.subarray(0, 20), Buffer.alloc(500)]),
      whole.subarray(0, 3),
    ]) {
      expect(await upload(bytes)).toMatchObject({
        status: 400,
        body: { code: 'FILE_NOT_READABLE', detail: expect.stringContaining('重新选择或拍摄') },
      })
    }
  })

  test('loses data appended after its end', async () => {
    const polyglot = Buffer.concat([await picture().png().toBuffer(), Buffer.from('PK\u0003\u0004<script>alert(1)</script>')])
    const stored = await download(idOf(await upload(polyglot, 'a.png')))
    expect(stored.toString('latin1')).not.toContain('script')
  })

  test('with too many pixels is rejected before decoding', async () => {
    const bomb = await sharp({ create: { width: 9000, height: 9000, channels: 3, background: '#000' } })
      .png()
      .toBuffer()
    expect(bomb.length).toBeLessThan(1_000_000)
    expect(await upload(bomb)).toMatchObject({
      status: 400,
      body: { code: 'FILE_NOT_READABLE', detail: expect.stringContaining('（9000×9000），超过 8000 万像素') },
    })
  })

  test('of 60 MB with a film appended, like a motion photo, is stored as a still', async () => {
    const film = Buffer.concat([await createTaggedAudio('mp4', 'secret'), Buffer.alloc(60 * 1024 ** 2)])
    const stored = await download(idOf(await upload(Buffer.concat([await photo(), film]))))
    expect(await sharp(stored).metadata()).toMatchObject({ format: 'jpeg', width: 40, height: 20 })
    expect(stored.includes('ftyp')).toBe(false)
  })
})

describe('a recording', () => {
  const location = '+22.7700+103.2100/'
  test.each([
    ['MP3', 'audio/mpeg', () => createTaggedMp3(location)],
    ['MP4', 'audio/mp4', () => createTaggedAudio('mp4', location)],
    ['MOV', 'audio/mp4', () => createTaggedAudio('mov', location)],
    ['WebM', 'audio/webm', () => createTaggedAudio('webm', location)],
    ['Ogg', 'audio/ogg', () => createTaggedAudio('ogg', location)],
    ['WAV', 'audio/wav', () => Buffer.concat([createWavTone(800), Buffer.from(`LIST\x1e\0\0\0INFOICMT\x12\0\0\0${location}`)])],
  ])('in %s format is stored without its location', async (_what, mediaType, make) => {
    const sent = await make()
    expect(sent.includes(location)).toBe(true)
    const response = await upload(sent, '录音')
    expect(response).toMatchObject({ status: 200, body: { mediaType } })
    const stored = await download(idOf(response))
    expect(stored.includes(location)).toBe(false)
    expect(stored.length).toBeGreaterThan(700)
  })

  test('that is truncated is rejected with advice', async () => {
    const half = (await createTaggedAudio('mov', location)).subarray(0, 60)
    expect(await upload(half)).toMatchObject({ status: expect.any(Number), body: { detail: expect.stringMatching(/重新选择|MP4/) } })
    expect((await upload(half)).status).toBeGreaterThan(399)
  })
})

test.each(['heic', 'heix', 'mif1', 'avif'])(
  'a HEIF photo (%s) is not treated as video, and the error says how to get a JPG',
  async (brand) => {
    const sent = Buffer.concat([Buffer.from(`\0\0\0\x18ftyp${brand}`, 'latin1'), Buffer.alloc(2000)])
    expect(await upload(sent, '合影.heic')).toMatchObject({
      status: 415,
      body: { code: 'FILE_TYPE_REFUSED', detail: expect.stringContaining('文件传输助手') },
    })
  },
)

describe('a Word or Excel file', () => {
  const attach = (body: Buffer, name: string) =>
    person.ask(putFile, { params: { fileId: randomUUID() }, query: { name, allow: 'office' }, body })

  test.each([
    ['a.wps', 'a.wps', createCompoundFile(['WordDocument'])],
    ['a.et', 'a.et', createCompoundFile(['Workbook'])],
    ['a.docx', 'a.doc', createRtf('通知')],
    ['a.html', 'a.html.docx', createZipWithParts('word/document.xml')],
  ])('called %s is stored only on request, and downloaded as %s', async (name, downloadName, body) => {
    expect((await upload(body, name)).status).toBe(415)
    const url = `/api/files/${idOf(await attach(body, name))}/content`
    const { headers } = await testApp.app.http.inject({ url, headers: person.headers })
    expect(headers['content-disposition']).toMatch(new RegExp(`^attachment;.*''${downloadName}$`))
  })

  test.each([
    ['macros', createZipWithParts('xl/workbook.xml', 'xl/vbaProject.bin'), '含有宏'],
    ['a password', createCompoundFile(['EncryptedPackage']), '密码'],
    ['HTML inside', Buffer.from('<html><table></table></html>'), '另存为'],
  ])('with %s is rejected with advice', async (_what, body, advice) => {
    expect(await attach(body, 'a.xls')).toMatchObject({ status: 415, body: { detail: expect.stringContaining(advice) } })
  })
})

describe('a file', () => {
  test.each([
    ['HTML', '<!doctype html><script>alert(1)</script>'],
    ['SVG', '<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>'],
    ['a program', 'MZ\u0090\u0000'],
    ['an archive', 'PK\u0003\u0004'],
    ['a GIF', 'GIF89a'],
    ['HTML called a picture', '<html>'],
    ['one byte', 'x'],
  ])('that is %s is rejected regardless of its file name', async (_what, content) => {
    expect(await upload(Buffer.from(content, 'latin1'), 'photo.jpg')).toMatchObject({ status: 415, body: { code: 'FILE_TYPE_REFUSED' } })
  })

  test('that is empty, or sent as JSON, is rejected', async () => {
    expect(await upload(Buffer.alloc(0))).toMatchObject({ status: 400, body: { code: 'INVALID' } })
    const response = await person.ask(putFile, { params: { fileId: randomUUID() }, query: { name: 'a' }, body: { a: 1 } as never })
    expect(response).toMatchObject({ status: 415, body: { code: 'BODY_TYPE' } })
  })

  test('of more than 20 MB is rejected', async () => {
    expect(await upload(Buffer.alloc(20 * 1024 * 1024 + 1, 0xff))).toMatchObject({
      status: 413,
      body: { code: 'TOO_LARGE', detail: expect.stringContaining('超过 20 MB 上限') },
    })
  })

  test('in PDF format is stored unchanged', async () => {
    const pdf = Buffer.from('%PDF-1.7\n%âãÏÓ\n1 0 obj\n<<>>\nendobj\n%%EOF')
    const response = await upload(pdf, '决议.pdf')
    expect(response).toMatchObject({
      status: 200,
      body: { mediaType: 'application/pdf', sha256: createHash('sha256').update(pdf).digest('hex') },
    })
    expect((await download(idOf(response))).equals(pdf)).toBe(true)
  })

  test('uploaded several times concurrently is stored once', async () => {
    const bytes = await photo()
    const fileId = randomUUID()
    const responses = await Promise.all([upload(bytes, 'a.jpg', fileId), upload(bytes, 'a.jpg', fileId), upload(bytes, 'a.jpg', fileId)])
    expect(responses.map((response) => response.status)).toEqual([200, 200, 200])
    expect(new Set(responses.map((response) => JSON.stringify(response.body))).size).toBe(1)
    const files = await testApp.inside((ctx) => ctx.query(sql`select from platform.file where id = ${fileId}`))
    expect(files).toHaveLength(1)
  })

  test('with another file’s id is rejected; identical bytes under a new id share one blob', async () => {
    const bytes = await picture(33, 44).png().toBuffer()
    const first = await upload(bytes)
    expect(await upload(await picture(1, 1).png().toBuffer(), 'b.png', idOf(first))).toMatchObject({
      status: 409,
      body: { code: 'ID_TAKEN' },
    })
    const second = await upload(bytes)
    const blobs = await testApp.inside((ctx) =>
      ctx.query(sql`select distinct sha256 from platform.file where id = any(${[idOf(first), idOf(second)]}::uuid[])`),
    )
    expect(blobs).toHaveLength(1)
  })

  test('is not found for any user but its owner', async () => {
    const response = await upload(await picture().png().toBuffer())
    const other = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
    const [foreign, missing] = [
      await other.refusal(getFile, { params: { fileId: idOf(response) } }),
      await other.refusal(getFile, { params: { fileId: randomUUID() } }),
    ]
    expect(foreign).toEqual(missing)
    expect(foreign).toMatchObject({ status: 404 })
    expect(await upload(await picture().png().toBuffer(), 'a', idOf(response), other)).toMatchObject({
      status: 409,
      body: { code: 'ID_TAKEN' },
    })
  })

  test('that exceeds the account’s quota is rejected', async () => {
    const full = await testApp.signIn('MEMBER', '甲村党支部')
    const first = await upload(await picture().png().toBuffer(), 'a', randomUUID(), full)
    await testApp.inside((ctx) => ctx.query(sql`update platform.file set bytes = ${2 * 1024 ** 3} where id = ${idOf(first)}`))
    expect(await upload(await picture().png().toBuffer(), 'b', randomUUID(), full)).toMatchObject({ body: { code: 'QUOTA_FULL' } })
  })

  test('is served with headers that stop browsers from rendering it as a page', async () => {
    const response = await upload(await picture().png().toBuffer())
    const { headers } = await testApp.app.http.inject({ url: `/api/files/${idOf(response)}/content`, headers: person.headers })
    expect(headers).toMatchObject({ 'content-type': 'image/png', 'x-content-type-options': 'nosniff', 'cache-control': 'no-store' })
    expect(headers['content-security-policy']).toContain("default-src 'none'")
  })
})

describe('encryption of anonymous uploads', () => {
  const openFile = (id: string) => testApp.inside((ctx) => testApp.app.services.files.openHeld(ctx, id))

  test('a photo is unreadable on disk, and is served whole or in part, also when it was uploaded twice', async () => {
    const { files } = testApp.app.services
    const ids = [randomUUID(), randomUUID()]
    for (const id of ids) {
      const prepared = await files.prepare(await picture(61, 62).png().toBuffer(), anonymousOwner)
      await testApp.inside((ctx) => files.put(ctx, id, 'a.jpg', prepared, anonymousOwner))
    }
    for (const id of ids) {
      const file = await openFile(id)
      await expect(sharp(await readFile(file.path)).metadata()).rejects.toThrow('unsupported')
      const content = await buffer(readStoredFile(file))
      expect(createHash('sha256').update(content).digest('hex')).toBe(file.sha256)
      expect(await buffer(readStoredFile(file, 17, 40))).toEqual(content.subarray(17, 41))
    }
  })
})

test('anonymous uploads have a shared quota that does not affect accounts', async () => {
  const { files } = testApp.app.services
  const uploadAnonymously = async (fileId: string, side: number) => {
    const prepared = await files.prepare(await picture(side, side).png().toBuffer(), anonymousOwner)
    return testApp.inside((ctx) => files.put(ctx, fileId, 'a.png', prepared, anonymousOwner))
  }
  const fileId = randomUUID()
  await uploadAnonymously(fileId, 5)
  const { path } = await testApp.inside((ctx) => files.openHeld(ctx, fileId))
  expect(relative(testApp.dataDir, path)).toMatch(/^files.encrypted/)
  expect((await stat(path)).size).toBeGreaterThan(0)
  await testApp.inside((ctx) => ctx.query(sql`update platform.file set bytes = ${20 * 1024 ** 3} where id = ${fileId}`))
  await expect(uploadAnonymously(randomUUID(), 6)).rejects.toThrow('QUOTA_FULL')
  expect(await upload(await picture(7, 7).png().toBuffer())).toMatchObject({ status: 200 })
})

test('the sweep deletes unreferenced files after a day and keeps referenced ones', async () => {
  const { files } = testApp.app.services
  const bytes = await picture(51, 52).png().toBuffer()
  const stored = await upload(bytes)
  const { path } = await testApp.inside((ctx) => files.openHeld(ctx, idOf(stored)))
  const refused = await picture(53, 54).png().toBuffer()
  expect(await upload(refused, 'b.png', idOf(stored))).toMatchObject({ status: 409 })
  // On disk but unreferenced, as after an aborted request.
  const { sha256 } = await files.prepare(refused)
  const orphanPath = join(testApp.dataDir, 'files/encrypted', sha256.slice(0, 2), sha256)
  const sweep = () => files.sweep((work) => testApp.inside(work))
  await sweep()
  expect((await stat(orphanPath)).size).toBeGreaterThan(0)
  await ageReservations()
  // Uploading the same bytes again resets the file's age.
  await files.prepare(refused)
  await sweep()
  expect((await stat(orphanPath)).size).toBeGreaterThan(0)
  await ageReservations()
  expect(await sweep()).toBe(1)
  await expect(stat(orphanPath)).rejects.toThrow('ENOENT')
  expect((await stat(path)).size).toBeGreaterThan(0)
})

describe('the sweep', () => {
  const sweep = () => testApp.app.services.files.sweep((work) => testApp.inside(work))

  test('scans the disk once for the orphans of earlier releases', async () => {
    const { disk } = testApp.app.services.files
    const stored = await upload(await picture(71, 72).png().toBuffer())
    const { sha256 } = stored.body as { sha256: string }
    const [referenced, fresh, later] = [`encrypted/${sha256.slice(0, 2)}/${sha256}`, `bb/${'b'.repeat(64)}`, `cc/${'c'.repeat(64)}`]
    const orphans = [`aa/${'a'.repeat(64)}`, `strangers/aa/${'a'.repeat(64)}.swept`, 'making-1']
    const makeOld = (key: string) => utimes(disk.locate(key), new Date(Date.now() - 25 * 3_600_000), new Date(Date.now() - 25 * 3_600_000))
    for (const key of [...orphans, fresh]) await disk.write(key, [Buffer.from('x')])
    for (const key of [...orphans, referenced]) await makeOld(key)
    await utimes(disk.locate(fresh), new Date(), new Date())
    await testApp.inside((ctx) => ctx.query(sql`delete from platform.pending_key`))
    await rm(join(testApp.dataDir, 'files-scanned'), { force: true })
    expect(await sweep()).toBe(orphans.length)
    expect([await disk.stat(referenced), await disk.stat(fresh)]).not.toContain(undefined)
    await disk.write(later, [Buffer.from('x')])
    await makeOld(later)
    await ageReservations()
    expect(await sweep()).toBe(1)
    expect([await disk.stat(fresh), (await disk.stat(later))?.bytes]).toEqual([undefined, 1])
  })

  test('and an upload of the same content never lose that content, whichever comes first', async () => {
    const { files } = testApp.app.services
    const content = await picture(73, 74).png().toBuffer()
    // The upload runs before each transaction of the sweep in turn.
    const statuses = new Set<number>()
    for (let step = 1, isReached = true; isReached; step += 1) {
      const fileId = randomUUID()
      await files.prepare(content)
      await ageReservations()
      let transactions = 0
      let status: number | undefined
      await files.sweep(async (work) => {
        if ((transactions += 1) === step) ({ status } = await upload(content, 'a.png', fileId))
        return testApp.inside(work)
      })
      isReached = status !== undefined
      if (status !== undefined) statuses.add(status)
      if (status !== 200) await upload(content, 'a.png', fileId)
      expect((await person.ask(getFile, { params: { fileId } })).status, `step ${step}`).toBe(200)
      await testApp.inside((ctx) => deleteFiles(ctx, sql`id = ${fileId}`))
    }
    expect(statuses).toEqual(new Set([200, 503]))
  })
})
