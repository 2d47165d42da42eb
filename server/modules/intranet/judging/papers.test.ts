/** Tests that an applicant's papers reach the reviewers only as pictures that the office has anonymised. */
import { randomUUID } from 'node:crypto'
import { buffer } from 'node:stream/consumers'
import PdfKit from 'pdfkit'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { moveMyCase } from '#contract/core/cases'
import { getExchange, importFile } from '#contract/core/exchange'
import * as contract from '#contract/intranet/judging'
import { putFile } from '#contract/portal/files'
import { runJobBatch, sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import {
  applyImportedItems,
  createApprovedPackage,
  downloadExchangeFile,
  pairZones,
  signInExchangeOfficers,
  transferPackages,
} from '../../../test/drivers/exchange.ts'
import { seedOffices } from '../../../test/fixtures/offices.ts'
import { applyAsTalent, checkTalent, reviewAll, signInReviewer, type TalentDesks, talentDesks } from '../../../test/drivers/talent.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let extranet: TestApp
let intranet: TestApp
let desks: TalentDesks
let organisationId: string
let officer: Person
let reviewers: [Person, Person, Person]

beforeAll(async () => {
  extranet = await createTestApp()
  intranet = await createTestApp([], { zone: 'intranet' })
  await seedOffices(extranet)
  await pairZones(extranet, intranet)
  desks = await talentDesks(extranet)
  const office = extranet.node('省委')
  organisationId = office.id
  officer = await intranet.signIn('PERSONNEL_OFFICER', office, { name: '杨干事' })
  reviewers = [
    await signInReviewer(intranet, office, '陈一', '昆明医科大学'),
    await signInReviewer(intranet, office, '陈二', '大理大学'),
    await signInReviewer(intranet, office, '陈三', '云南中医药大学'),
  ]
})
afterAll(() => Promise.all([extranet.close(), intranet.close()]))

function buildPdf(pageCount: number): Promise<Buffer> {
  const pdf = new PdfKit({ autoFirstPage: false, size: 'A4', info: { Author: 'Li Chunhua' } })
  for (let page = 0; page < pageCount; page++) pdf.addPage().text('Li Chunhua')
  pdf.end()
  return buffer(pdf)
}

const buildPhoto = (): Promise<Buffer> =>
  sharp({ create: { width: 400, height: 300, channels: 3, background: '#fff' } })
    .jpeg()
    .toBuffer()

/** Applies with these papers, by file name, and with an identity card among the other attachments. */
async function submitApplication(name: string, n: number, contents: Record<string, Buffer>) {
  const applicant = await extranet.signIn('MEMBER', '丙村党支部', { name })
  const upload = async ([fileName, body]: [string, Buffer]) => {
    const { id, mediaType } = await applicant.call(putFile, { params: { fileId: randomUUID() }, query: { name: fileName }, body })
    return { fileId: id, name: fileName, mediaType }
  }
  const files = [await upload(['身份证.jpg', await buildPhoto()])]
  const papers = await Promise.all(Object.entries(contents).map(upload))
  const caseId = await applyAsTalent(extranet, desks, applicant, name, n, { files, papers })
  await checkTalent(desks, caseId)
  const params = { organisationId, applicationId: caseId }
  return {
    params,
    read: () => officer.call(contract.getJudged, { params }),
    assignment: { params, body: { text: '看了六万名儿童', reviewers: reviewers.map(({ accountId }) => accountId) } },
    giveUp: () => applicant.call(moveMyCase, { params: { caseId, entryId: randomUUID() }, body: { step: 'giveUp', seen: 9 } }),
  }
}

/** Runs the queued jobs that render papers. */
async function renderPapers(): Promise<void> {
  const job = extranet.app.jobs.find(({ name }) => name === 'talents.sendPaper') ?? expect.unreachable()
  const queued = await extranet.inside((ctx) =>
    ctx.query(sql<{ payload: Record<string, unknown> }>`
      delete from graphile_worker._private_jobs j using graphile_worker._private_tasks t
      where t.id = j.task_id and t.identifier = ${job.name} returning payload`),
  )
  for (const { payload } of queued) await runJobBatch(extranet.app.jobsPool, job, payload)
}

const countPages = async (applicationId: string): Promise<number> =>
  (await intranet.inside((ctx) => ctx.query(sql`select from judging.page where application_id = ${applicationId}`))).length

/** Returns the colour of the pixel at this position, given in percent. */
async function colourAt(picture: string, left: number, top: number): Promise<'black' | 'white'> {
  const { data, info } = await sharp(Buffer.from(picture, 'base64')).greyscale().raw().toBuffer({ resolveWithObject: true })
  const index = Math.floor((info.height * top) / 100) * info.width + Math.floor((info.width * left) / 100)
  return (data[index] ?? 0) < 20 ? 'black' : 'white'
}

test('reviewers get only the released pages, with the covers drawn in and without file names', async () => {
  const [one, two] = reviewers
  const { params, read, assignment } = await submitApplication('李春华', 1, {
    '李春华论文.pdf': await buildPdf(2),
    '奖状.jpg': await buildPhoto(),
  })
  await transferPackages(extranet, intranet)
  expect((await officer.refusal(contract.putReviewers, assignment)).detail).toContain('还有2份送审附件未到达')
  await renderPapers()
  await transferPackages(extranet, intranet)
  const { papers } = await read()
  expect(papers.map(({ name, pages }) => `${name} ${pages.length}`)).toEqual(['李春华论文.pdf 2', '奖状.jpg 1'])
  const [first = '', second = '', third = ''] = papers.flatMap(({ pages }) => pages.map(({ id }) => id))
  const check = (pageId: string, state: (typeof contract.pageStates)[number], covers: contract.Cover[] = []) => ({
    params: { ...params, pageId },
    body: { state, covers },
  })
  await officer.call(contract.checkPage, check(first, 'RELEASED', [{ left: 60, top: 40, width: 90, height: 10 }]))
  await officer.call(contract.checkPage, check(second, 'WITHHELD'))
  expect((await officer.refusal(contract.putReviewers, assignment)).detail).toContain('还有1页待核对')
  const outside = await officer.refusal(contract.checkPage, check(third, 'RELEASED', [{ left: -1, top: 0, width: 5, height: 5 }]))
  expect(outside.fields[0]?.path).toBe('body.covers.0.left')
  await officer.call(contract.checkPage, check(third, 'RELEASED'))
  await officer.call(contract.checkPage, check(third, 'UNCHECKED'))
  expect((await officer.refusal(contract.putReviewers, assignment)).detail).toContain('还有1页待核对')
  await officer.call(contract.checkPage, check(third, 'RELEASED'))
  for (const spelt of ['Li Chunhua', 'Chun-Hua LI']) {
    const refused = await officer.refusal(contract.putReviewers, { params, body: { ...assignment.body, text: `第一作者${spelt}` } })
    expect(refused.detail).toContain(spelt)
  }
  await officer.call(contract.putReviewers, assignment)

  const [seat] = (await one.call(contract.listMyReviews, { params: { organisationId } })).items
  expect(seat?.pageIds).toEqual([first, third])
  expect(JSON.stringify(seat)).not.toMatch(/李春华|奖状/)
  const page = (pageId: string) => ({ params: { organisationId, seatId: seat?.id ?? '', pageId } })
  const { picture } = await one.call(contract.getReleasedPage, page(first))
  const original = await officer.call(contract.getOriginalPage, { params: { ...params, pageId: first } })
  expect(await colourAt(original.picture, 99, 45)).toBe('white')
  expect(await Promise.all([99, 61, 58, 1].map((left) => colourAt(picture, left, 45)))).toEqual(['black', 'black', 'white', 'white'])
  expect(Buffer.from(original.picture, 'base64').includes('Chunhua')).toBe(false)
  expect((await one.refusal(contract.getReleasedPage, page(second))).code, 'a withheld page').toBe('NOT_FOUND')
  expect((await two.refusal(contract.getReleasedPage, page(first))).code, 'the seat of another reviewer').toBe('NOT_FOUND')
  expect((await one.refusal(contract.getOriginalPage, { params: { ...params, pageId: first } })).code).toBe('NOT_ALLOWED')

  await reviewAll(one, organisationId, 'ASIDE')
  expect((await one.refusal(contract.getReleasedPage, page(first))).code, 'after a recusal').toBe('NOT_FOUND')
  await reviewAll(two, organisationId, 'FOR', '同意')
  expect((await officer.refusal(contract.checkPage, check(second, 'RELEASED'))).detail).toContain('不可修改')
  await officer.call(contract.checkPage, check(third, 'WITHHELD'))
  expect((await reviewers[2].call(contract.listMyReviews, { params: { organisationId } })).items[0]?.pageIds).toEqual([first])
})

test('the office learns of a damaged paper and of a shortened one, and a withdrawal deletes the pages', async () => {
  const { params, read, giveUp } = await submitApplication('王秋实', 2, {
    '损坏.pdf': Buffer.from('%PDF-1.4 cut off'),
    '专著.pdf': await buildPdf(21),
  })
  await renderPapers()
  await transferPackages(extranet, intranet)
  const { papers } = await read()
  expect(papers.map(({ name, pageCount, pages }) => [name, pageCount, pages.length])).toEqual([
    ['损坏.pdf', 0, 0],
    ['专著.pdf', 21, 20],
  ])
  await giveUp()
  await transferPackages(extranet, intranet)
  expect([await read(), await countPages(params.applicationId)]).toMatchObject([{ papers: [], missingPapers: 0 }, 0])
}, 120_000)

test.for([
  ['before', 3],
  ['after', 4],
] as const)('a paper does not cross if the applicant withdraws %s it is rendered', async ([when, n]) => {
  const { giveUp } = await submitApplication('张冬梅', n, { '奖状.jpg': await buildPhoto() })
  if (when === 'after') await renderPapers()
  await giveUp()
  await renderPapers()
  const queued = await extranet.inside((ctx) =>
    ctx.query(sql<{ sealed: Buffer }>`select value_sealed as sealed from exchange.outgoing where stream = 'talent-paper'`),
  )
  expect(queued.map(({ sealed }) => extranet.app.services.secrets.open(sealed))).toEqual(['null'])
  await transferPackages(extranet, intranet)
})

test('a paper that arrives before its application is imported with the late package', async () => {
  const { read } = await submitApplication('刘夏', 5, { '奖状.jpg': await buildPhoto() })
  const [senders, { maker: receiver }] = [await signInExchangeOfficers(extranet), await signInExchangeOfficers(intranet)]
  const pack = async () => downloadExchangeFile(extranet, senders.maker, await createApprovedPackage(senders))
  const withApplication = await pack()
  await renderPapers()
  const refusedCounts: number[] = []
  for (const body of [await pack(), withApplication]) {
    await receiver.call(importFile, { body })
    await applyImportedItems(intranet)
    refusedCounts.push((await receiver.call(getExchange)).refused.length)
  }
  expect(refusedCounts).toEqual([1, 0])
  expect(await read()).toMatchObject({ missingPapers: 0, papers: [{ name: '奖状.jpg', pages: [{ state: 'UNCHECKED' }] }] })
})

test('the covers of a page are not saved over newer ones', async () => {
  const { params, read } = await submitApplication('赵夏荷', 8, { '奖状.jpg': await buildPhoto() })
  await renderPapers()
  await transferPackages(extranet, intranet)
  const readPage = async () => (await read()).papers[0]?.pages[0] ?? expect.unreachable()
  const pageParams = { ...params, pageId: (await readPage()).id }
  await expectNoLostUpdate({
    readVersion: async () => (await readPage()).version,
    save: (which, version) =>
      officer.ask(contract.checkPage, {
        params: pageParams,
        body: { state: 'RELEASED', covers: [{ left: which, top: 100 / 3, width: 5, height: 5 }], version },
      }),
  })
  const saved = await officer.call(contract.checkPage, { params: pageParams, body: { state: 'WITHHELD', covers: [] } })
  expect(saved.version).toBe((await readPage()).version)
})
