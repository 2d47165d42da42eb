/** Tests a record's photos and other attachments: access, printing and removal. */
import { randomUUID } from 'node:crypto'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putFile } from '#contract/portal/files'
import { getBranchLife, getGathering, getGatheringFile, putGathering, startGathering } from '#contract/party-life/meetings'
import { amendGathering, archiveGathering, confirmGathering, putRecord } from '#contract/party-life/record'
import { getPaper } from '#contract/portal/papers'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { setSeats } from '#modules/directory/organisations'
import { sql } from '#platform'
import { withApproval } from '../../../test/drivers/approvals.ts'

let testApp: TestApp
let recorder: Person
let memberIds: string[]

beforeAll(async () => {
  testApp = await createTestApp()
  memberIds = await testApp.addMembers('甲村党支部', 5)
  recorder = await testApp.signIn('RECORDER', '甲村党支部')
})
afterAll(() => testApp.close())

const pdf = Buffer.from('%PDF-1.4\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF')

async function upload(name: string, body: Buffer = pdf): Promise<string> {
  const fileId = randomUUID()
  await recorder.call(putFile, { params: { fileId }, query: { name }, body })
  return fileId
}

/**
 * Creates a gathering whose record has these attachments.
 * @returns its path parameters
 */
async function createRecordWithFile(kind: 'THEME_DAY' | 'COMMITTEE_MEETING', ...fileIds: string[]) {
  const params = { organisationId: testApp.node('甲村党支部').id, gatheringId: randomUUID() }
  const [start, end] = [-7200_000, -3600_000].map((ms) => new Date(Date.now() + ms).toISOString()) as [string, string]
  await recorder.call(putGathering, {
    params,
    body: { title: '清理河道', segments: [{ id: randomUUID(), kind }], mode: 'ONSITE', plannedStart: start },
  })
  const { version } = await recorder.call(startGathering, { params, body: { at: start } })
  await recorder.call(putRecord, {
    params,
    body: {
      actualStart: start,
      actualEnd: end,
      hostId: memberIds[0] ?? '',
      agenda: [],
      minutes: '清理河道。',
      fileIds,
      version,
    },
  })
  return params
}

test('the secretary can open an attachment but not an unattached file, and other branches can open neither', async () => {
  const [attached, unattached] = [await upload('签到表.pdf'), await upload('草稿.pdf')]
  const params = await createRecordWithFile('THEME_DAY', attached)
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const opened = await secretary.ask(getGatheringFile, { params: { ...params, fileId: attached } })
  expect(opened.status).toBe(200)
  expect(pdf.equals(opened.body as Buffer)).toBe(true)

  expect(await secretary.refusal(getGatheringFile, { params: { ...params, fileId: unattached } })).toMatchObject({ status: 404 })
  const neighbour = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  expect(await neighbour.refusal(getGatheringFile, { params: { ...params, fileId: attached } })).toMatchObject({ status: 404 })
  const own = { organisationId: testApp.node('乙村党支部').id, gatheringId: params.gatheringId, fileId: attached }
  expect(await neighbour.refusal(getGatheringFile, { params: own })).toMatchObject({ status: 404 })
})

test("a committee meeting's attachment opens only for members who can read the meeting", async () => {
  const organisationId = testApp.node('甲村党支部').id
  const seat = { role: '委员', name: '某', from: '2024-01-01', until: null, source: 'ELECTED' } as const
  await testApp.inside(async (ctx) => {
    await ctx.query(
      sql`insert into organisations.term (organisation_id, seq, start_on, nominal_end_on) values (${organisationId}, 1, '2024-01-01', '2029-01-01')`,
    )
    await setSeats(ctx, [{ organisationId, seats: memberIds.slice(0, 3).map((memberId) => ({ ...seat, memberId })) }])
  })
  const fileId = await upload('讨论稿.pdf')
  const params = { ...(await createRecordWithFile('COMMITTEE_MEETING', fileId)), fileId }
  const opens = async (memberId = '') =>
    (await (await testApp.signIn('MEMBER', '甲村党支部', { memberId })).ask(getGatheringFile, { params })).status
  expect([await opens(memberIds[1]), await opens(memberIds[4])]).toEqual([200, 404])
})

test('the branch page shows a member their fellow members, and photos only of confirmed records that they can read', async () => {
  const picture = await sharp({ create: { width: 8, height: 8, channels: 3, background: 'red' } })
    .jpeg()
    .toBuffer()
  const fileId = await upload('合影.jpg', picture)
  const { organisationId, gatheringId } = await createRecordWithFile('THEME_DAY', fileId)
  await createRecordWithFile('COMMITTEE_MEETING', fileId)
  const params = { organisationId }
  const member = await testApp.signIn('MEMBER', '甲村党支部', { memberId: memberIds[3] ?? '' })
  expect(await member.call(getBranchLife, { params })).toMatchObject({ members: { length: 5 }, photos: [] })

  await testApp.inside((ctx) => ctx.query(sql`update meetings.gathering set state = 'CONFIRMED', digest = record_hash`))
  expect((await member.call(getBranchLife, { params })).photos).toMatchObject([{ gatheringId, fileId }])
  const guest = await testApp.signIn('GUEST', '甲村党支部')
  expect((await guest.call(getBranchLife, { params })).members).toEqual([])
})

/** Creates a record with two photos, which a second recorder confirms. */
async function createConfirmedRecord() {
  const picture = () => sharp({ create: { width: 80, height: 60, channels: 3, background: 'green' } })
  const second = await upload('植树.webp', await picture().webp().toBuffer())
  const first = await upload('合影.png', await picture().png().toBuffer())
  const params = await createRecordWithFile('THEME_DAY', first, second)
  const confirmer = await testApp.signIn('RECORDER', '甲村党支部', { memberId: memberIds[2] ?? '' })
  const { version } = await confirmer.call(getGathering, { params })
  await confirmer.call(confirmGathering, { params, body: { version } })
  return { params, first, second, confirmer, secretary: await testApp.signIn('BRANCH_SECRETARY', '甲村党支部') }
}

test('photos keep their order and are printed in the minutes', async () => {
  const { params, first, second, secretary } = await createConfirmedRecord()
  expect((await secretary.call(getGathering, { params })).files).toMatchObject([{ fileId: first }, { fileId: second }])
  const { body } = await secretary.ask(getPaper, { params, query: { kind: 'MINUTES' } })
  expect((body as Buffer).toString('latin1').match(/DCTDecode/g)).toHaveLength(2)
})

test('two people can remove a photo from a confirmed record until it is archived, and its digest still verifies', async () => {
  const { params, first, second, secretary, confirmer } = await createConfirmedRecord()
  const removalOf = (of: string) => ({
    params: { ...params, amendmentId: randomUUID() },
    body: { field: 'attachment' as const, of, new: '', reason: '误传' },
  })
  expect(await secretary.refusal(amendGathering, removalOf(randomUUID()))).toMatchObject({ fields: [{ path: 'body.of' }] })
  const removal = removalOf(first)
  expect(await secretary.refusal(amendGathering, removal)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  await withApproval(confirmer, () => secretary.call(amendGathering, removal))
  expect(await secretary.call(getGathering, { params })).toMatchObject({
    altered: false,
    files: [{ fileId: second }],
    amendments: [{ words: { old: { zh: '附件1' }, new: { zh: '已删除' } } }],
  })
  expect(await secretary.refusal(getGatheringFile, { params: { ...params, fileId: first } })).toMatchObject({ status: 404 })
  await secretary.call(archiveGathering, { params })
  expect(await secretary.refusal(amendGathering, removalOf(second))).toMatchObject({ code: 'WRONG_STATE' })
})

test('the secretary has a task to archive a record that another person confirmed, until it is archived', async () => {
  const { params, secretary } = await createConfirmedRecord()
  const hasTask = async (person: Person) =>
    (await person.call(listMyTasks)).items.some(({ key }) => key === `meetings.toArchive:${params.gatheringId}`)
  expect([await hasTask(secretary), await hasTask(recorder)]).toEqual([true, false])
  await secretary.call(archiveGathering, { params })
  expect(await hasTask(secretary)).toBe(false)
})
