/**
 * The access matrix: every operation × every role (and an anonymous caller) × every relation of the organisation to the caller's post. The
 * contract declares the expected result (`access.expect`). A missing permission gives 403. An out-of-scope target gives the same 404 as a
 * missing one. A 500 always fails the test. Any other status except 401, 403 and 404 counts as allowed. If an operation requires no
 * permission (no `access.may`), 404 also counts as allowed.
 *
 * These tests fail if `Scope.contains` is reversed, if an operation's `expect` is widened, or if the out-of-scope error gets its own
 * message.
 *
 * `testApp.inside` runs code in a server transaction, without HTTP. `testApp.stranger` is an anonymous caller. `person.call` returns the
 * body and throws on an error status; `person.ask` returns the status and the body. `holds` checks whether a role has a permission.
 * In the API, a `kit` is a set of meeting materials, and `trial` means a dry run.
 */
import { randomUUID } from 'node:crypto'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { operations } from '#contract'
import { putAnnouncement } from '#contract/administration/announcements'
import * as files from '#contract/portal/files'
import * as meetings from '#contract/party-life/meetings'
import * as recording from '#contract/party-life/record'
import * as members from '#contract/directory/members'
import { putAsset } from '#contract/media/library'
import type { Operation, Relation } from '#contract/operation'
import { putKit } from '#contract/party-life/plans'
import { putYearbook } from '#contract/portal/papers'
import { putRegistration } from '#contract/party-life/floating'
import * as registers from '#contract/directory/registers'
import { putReview } from '#contract/party-life/reviews'
import { editorialRoles, holds, type Role, roleNames } from '#contract/roles'
import { createTestApp, type TestApp, type Person, type TestOrganisation } from '#test-app'
import { setSeats } from '#modules/directory/organisations'
import { seedArticle } from '#modules/media/news'
import { sql } from '#platform'
import { createTestAdmission } from '../drivers/admission.ts'
import { insertTestFigureRequest } from '../drivers/analytics.ts'
import { insertTestAssessment } from '../drivers/assessment.ts'
import { createTestCase, createTestFilm, insertTestReport } from '../drivers/case.ts'
import { findChange } from '../drivers/corrections.ts'
import { designOf, publish } from '../drivers/forms.ts'
import { deskOf } from '../fixtures/offices.ts'
import { earlierToday } from '../drivers/gathering.ts'
import { insertTestIncident } from '../drivers/incidents.ts'
import { insertTestImport } from '../drivers/importFile.ts'
import { articleContent } from '../drivers/news.ts'
import { openClass } from '../drivers/training.ts'

/** The kind does not matter here. FLOATING_ORG is used because it can be nested and has members and gatherings at every level. */
const organisation = (name: string, above: string | null, county: string): TestOrganisation => ({
  name,
  kind: 'FLOATING_ORG',
  above,
  county,
})
const tree = [
  organisation('root', null, '530000'),
  organisation('parent', 'root', '532530'),
  organisation('own', 'parent', '532530'),
  organisation('child', 'own', '532530'),
  organisation('sibling', 'parent', '532530'),
  organisation('elsewhere', 'root', '530602'),
  organisation('other', 'elsewhere', '530602'),
]
const relations: Relation[] = ['own', 'child', 'parent', 'sibling', 'other']

/** Ids for path parameters. Each organisation has one record of each type. */
interface Records {
  formId: string
  memberId: string
  /** The member's registration in the ledger, and a change document. */
  changeId: string
  gatheringId: string
  /** A file attached to the gathering. */
  fileId: string
  kitId: string
  kitFileId: string
  yearbookId: string
  registrationId: string
  caseId: string
  admissionId: string
  /** An article in review, with `fileId` as its cover. */
  articleId: string
  assetId: string
  incidentId: string
  classId: string
  assignmentId: string
  assessmentId: string
  sessionId: string
  entryId: string
  /** A register entry; `batchId` is a batch of entries. */
  itemId: string
  batchId: string
  /** A request for figures from the superior, and one by the organisation itself. */
  requestId: string
  ownRequestId: string
}

const postBatchId = randomUUID()
const announcementId = randomUUID()
let testApp: TestApp
const people = new Map<Role, Person>()
/** Editorial roles read only cases about content. */
const films = new Map<string, Pick<Records, 'caseId' | 'entryId'>>()
const records = new Map<string, Records>()

beforeAll(async () => {
  testApp = await createTestApp(tree)
  await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
  // Give the member and the guest a seat on the branch committee, so that operations restricted by `access.only` allow them.
  const committeeMemberId = randomUUID()
  const memberIdByRole = { MEMBER: committeeMemberId, GUEST: randomUUID() }
  for (const role of roleNames)
    people.set(role, await testApp.signIn(role, 'own', role in memberIdByRole ? { memberId: memberIdByRole[role as 'MEMBER'] } : {}))
  const committeeSeat = { role: '组织委员' as const, name: '-', from: '2024-01-01', until: null, source: 'ELECTED' as const }
  await testApp.inside(async (ctx) => {
    for (const person of people.values()) await insertTestImport(ctx, person, testApp.node('own'))
    await ctx.query(sql`
      insert into identity.post_batch (id, node_id, title, state, proposer_id, proposer_name)
      values (${postBatchId}, ${testApp.node('own').id}, '名册', 'PENDING', ${personOf('COMMITTEE_ADMIN').accountId}, '-')`)
    for (const name of ['own', 'child']) {
      const organisationId = testApp.node(name).id
      await ctx.query(
        sql`insert into organisations.term (organisation_id, seq, start_on, nominal_end_on) values (${organisationId}, 1, '2024-01-01', '2099-01-01')`,
      )
      await setSeats(ctx, [{ organisationId, seats: Object.values(memberIdByRole).map((memberId) => ({ ...committeeSeat, memberId })) }])
    }
  })
  await personOf('COMMITTEE_ADMIN').call(putAnnouncement, {
    params: { announcementId },
    body: { title: '通知', text: '正文', audience: { roles: ['MEMBER'] } },
  })
  for (const { name } of tree) {
    const organisationId = testApp.node(name).id
    const secretary = await testApp.signIn('BRANCH_SECRETARY', name)
    const [memberId = ''] = await testApp.addMembers(name, 1)
    const gatheringId = randomUUID()
    const params = { organisationId, gatheringId }
    await secretary.call(meetings.putGathering, {
      params,
      body: {
        title: '主题党日',
        segments: [{ id: randomUUID(), kind: 'THEME_DAY' }],
        mode: 'ONSITE',
        plannedStart: new Date().toISOString(),
      },
    })
    await secretary.call(meetings.notifyGathering, { params })
    const start = earlierToday()
    const { version } = await secretary.call(meetings.startGathering, { params, body: { at: start } })
    const fileId = randomUUID()
    await secretary.call(files.putFile, { params: { fileId }, query: { name: 'a.pdf' }, body: Buffer.from('%PDF-1.4') })
    await secretary.call(recording.putRecord, {
      params,
      body: {
        actualStart: start,
        actualEnd: new Date().toISOString(),
        hostId: memberId,
        agenda: [],
        minutes: '学习。',
        fileIds: [fileId],
        version,
      },
    })
    await secretary.call(putReview, { params: { organisationId, year: '2025' }, body: {} })
    const admin = await testApp.signIn('COMMITTEE_ADMIN', name)
    const [kitId, kitFileId] = [randomUUID(), randomUUID()]
    await admin.call(files.putFile, { params: { fileId: kitFileId }, query: { name: 'b.pdf' }, body: Buffer.from('%PDF-1.4') })
    await admin.call(putKit, { params: { organisationId, kitId }, body: { month: '2026-11', title: '学习', fileIds: [kitFileId] } })
    const yearbookId = randomUUID()
    await secretary.call(putYearbook, { params: { organisationId, yearbookId }, body: { year: 2025, form: 'PDF' } })
    const registrationId = randomUUID()
    await secretary.call(putRegistration, {
      params: { organisationId, registrationId },
      body: { memberId, reason: 'WORK', destination: { areaCode: '530112', fixed: false }, outOn: '2026-01-05' },
    })
    const { caseId, entryId } = await testApp.inside((ctx) => createTestCase(ctx, testApp.app.services, testApp.node(name), fileId))
    films.set(name, await testApp.inside((ctx) => createTestFilm(ctx, testApp.app.services, testApp.node(name), fileId)))
    await testApp.inside((ctx) => insertTestReport(ctx, caseId))
    const admissionId = await testApp.inside((ctx) => createTestAdmission(ctx, testApp.app.services, testApp.node(name), memberId))
    const [itemId, batchId] = [randomUUID(), randomUUID()]
    const room = { name: '活动室', address: '村委会', seats: 30 }
    const rooms = { organisationId, register: 'rooms' }
    await secretary.call(registers.putEntry, { params: { ...rooms, entryId: itemId }, body: { answers: room } })
    const hall = { answers: { ...room, name: '大厅' } }
    await secretary.call(registers.putEntries, {
      params: { ...rooms, batchId },
      body: { trial: false, asks: Object.keys(room), rows: [hall] },
    })
    const article = { id: randomUUID(), node: testApp.node(name), content: articleContent({ coverFileId: fileId }), daysAgo: 0 }
    await testApp.inside((ctx) => seedArticle(ctx, testApp.app.services, { ...article, people: [{ name: '-' }] }))
    const assetId = randomUUID()
    await secretary.call(putAsset, { params: { organisationId, assetId }, body: { title: '片', fileName: 'a.mp4', bytes: 9 } })
    const [{ classId }, assignmentId] = [await openClass(admin, organisationId), randomUUID()]
    await testApp.inside((ctx) =>
      ctx.query(
        sql`insert into study.assignment values (${assignmentId}, ${organisationId}, '必修', 'ALL_MEMBERS', '{}', null, false, platform.now())`,
      ),
    )
    const [requestId, ownRequestId] = [randomUUID(), randomUUID()]
    await testApp.inside(async (ctx) => {
      await insertTestFigureRequest(ctx, requestId, testApp.node(name).parentId ?? organisationId)
      await insertTestFigureRequest(ctx, ownRequestId, organisationId)
    })
    const incidentId = await testApp.inside((ctx) => insertTestIncident(ctx, organisationId, fileId))
    const { id: formId } = await publish(deskOf(secretary, organisationId), designOf())
    const { changeId } = await findChange({ secretary, branch: testApp.node(name) }, memberId, 'REGISTERED')
    await testApp.inside((ctx) =>
      ctx.query(sql`
        insert into organisations.change (id, organisation_id, organisation_name, kind, document_no, decided_on, effective_on, content, content_hash, by_account, by_name)
        values (${changeId}, ${organisationId}, ${name}, 'RENAME', '1号', '2025-01-01', '2025-01-01', ${JSON.stringify({ kind: 'RENAME', name, shortName: name })}::jsonb,
          '', ${admin.accountId}, '张三')`),
    )
    records.set(name, {
      formId,
      incidentId,
      requestId,
      ownRequestId,
      classId,
      assignmentId,
      // The organisation assesses itself, so that one URL works for the office, the expert and the unit.
      ...(await testApp.inside((ctx) => insertTestAssessment(ctx, testApp.node(name), testApp.node(name), [personOf('EXPERT').accountId]))),
      admissionId,
      articleId: article.id,
      changeId,
      assetId,
      itemId,
      batchId,
      memberId,
      gatheringId,
      fileId,
      kitId,
      kitFileId,
      yearbookId,
      registrationId,
      caseId,
      entryId,
    })
  }
})

afterAll(() => testApp.close())

/** These tests make more out-of-scope requests than one person may make in an hour. */
const resetOutOfScopeLimit = () => testApp.inside((ctx) => ctx.query(sql`delete from platform.attempt where kind = 'beyond'`))
beforeEach(async () => void (await resetOutOfScopeLimit()))

const personOf = (role: Role): Person => {
  const person = people.get(role)
  if (person === undefined) throw new Error(role)
  return person
}

/** Fills every path parameter with the organisation, one of its records, a fixed value or a random id. */
function buildPathParams(operation: Operation, organisationId: string, of: Records | undefined): Record<string, string> {
  if (operation.id === 'incidents.getActionTarget') return { kind: 'INCIDENT', id: of?.incidentId ?? randomUUID() }
  const fixed: Record<string, string> = {
    organisationId,
    agencyId: organisationId,
    // The sender's operations need a record. Those of recipients are not restricted by role.
    ...('may' in operation.access ? { announcementId } : {}),
    code: operation.path.includes('/kiosks/') ? '123456' : '530000000000',
    ruleId: 'NO-RULE',
    year: '2025',
    month: '2025-07',
    matter: 'ANY',
    language: 'zh',
    name: 'download',
    number: operation.id === 'news.getRevision' ? '1' : '53253026030000001',
    register: 'rooms',
    rowId: '0',
    ...(operation.path.startsWith('/staff-accounts/') ? { accountId: personOf('AUDITOR').accountId } : {}),
    provider: 'WECOM',
    merchantId: '1900000109',
    ...of,
    ...(of !== undefined && { duplicateId: of.memberId }),
    ...(operation.id.startsWith('registers.') && of !== undefined ? { entryId: of.itemId } : {}),
    ...(operation.id === 'reporting.getReplies' && of !== undefined ? { requestId: of.ownRequestId } : {}),
  }
  const names = [...operation.path.matchAll(/:([A-Za-z]+)/g)].map((match) => match[1] ?? '')
  return Object.fromEntries(names.map((name) => [name, fixed[name] ?? randomUUID()]))
}

/** Required query parameters, by operation id. */
const queries: Record<string, Record<string, string>> = {
  'areas.searchAreas': { q: '云南' },
  'identity.findPlaces': { q: '云南' },
  'identity.listPostProposals': { batchId: postBatchId },
  'maps.removeBase': { kind: 'TILES' },
  'reporting.uploadForm': { name: 'a.xlsx' },
  'integrations.createMyDownloadLink': { name: 'a.pdf' },
  'integrations.putVerificationFile': { name: 'MP_verify_a.txt' },
  'integrations.removeVerificationFile': { name: 'MP_verify_a.txt' },
  'files.putFile': { name: 'a.png' },
  'study.putCourseDocument': { name: 'a.pdf' },
  'imports.upload': { kind: 'roster', name: 'a.xlsx' },
  // An unknown register is refused at once, so no workbook is written.
  'imports.getTemplate': { kind: 'registers', variant: 'none' },
  'assessments.getSchemeEdition': { number: '1' },
  'assessments.listSimulatedRows': { fact: 'gatherings' },
  'assessments.listUnitRows': { fact: 'gatherings' },
  'assessments.listEvidenceRows': { fact: 'gatherings' },
  'assessments.listResultRows': { fact: 'gatherings' },
  'assessments.getEvidenceRecord': { gatheringId: randomUUID() },
  'assessments.getEvidencePicture': { gatheringId: randomUUID(), fileId: randomUUID() },
  'papers.putYearbooksExport': { year: '2025' },
  'papers.putDutySummaryExport': { year: '2025' },
  'reviews.listPromises': { year: '2025' },
  'reviews.listRectifications': { year: '2025' },
  'reviews.listTalks': { year: '2025' },
  'reviews.getPartyDays': { month: '2025-07' },
  'roster.getRoster': { month: '2025-07' },
}

/**
 * Calls an operation on an existing record, with an invalid body where a body is allowed. An authorized caller then gets 400, and no write
 * affects the next call.
 */
async function probe(person: Person, operation: Operation, params: Record<string, string>): Promise<{ status: number; body: unknown }> {
  if (operation.stream === true) return probeStream(person, operation, params)
  // Only its uploader finds an import, so each person has their own (`insertTestImport`).
  const ownImport: Record<string, string> = 'importId' in params && person !== testApp.stranger ? { importId: person.accountId } : {}
  const hasNoJsonBody = ['GET', 'HEAD'].includes(operation.method) || operation.bodyType === 'bytes' || operation.bodyType === 'stream'
  return person.ask(operation, {
    params: { ...params, ...ownImport },
    query: (queries[operation.id] ?? {}) as never,
    ...(hasNoJsonBody ? {} : { body: { unknownField: true } as never }),
    purpose: '核对',
  })
}

/** Calls a stream over a real connection and aborts once the response starts, because a stream never ends by itself. */
async function probeStream(person: Person, operation: Operation, params: Record<string, string>) {
  const { port } = testApp.app.http.server.address() as AddressInfo
  const path = operation.path.replaceAll(/:([A-Za-z]+)/g, (_all, name: string) => params[name] ?? '')
  const controller = new AbortController()
  const response = await fetch(`http://127.0.0.1:${port}/api${path}`, { headers: person.headers, signal: controller.signal })
  const body: unknown = response.ok ? undefined : await response.json()
  controller.abort()
  return { status: response.status, body }
}

type Outcome = 'allowed' | '401' | '403' | '404'
const outcomeOf = (status: number): Outcome => (status === 401 || status === 403 || status === 404 ? (`${status}` as Outcome) : 'allowed')

describe('every operation', () => {
  test('allows exactly the callers that its contract lists', { timeout: 900_000 }, async () => {
    let cells = 0
    for (const operation of operations) {
      const mismatches: string[] = []
      const { access } = operation
      await resetOutOfScopeLimit()
      const check = async ({ role, relation, expected }: Expectation) => {
        const params = buildPathParams(operation, testApp.node(relation).id, records.get(relation))
        if ('caseId' in params && editorialRoles.some((each) => each === role)) Object.assign(params, films.get(relation))
        const { status } = await probe(role === 'NOBODY' ? testApp.stranger : personOf(role), operation, params)
        const outcome = 'may' in access ? outcomeOf(status) : status === 401 || status === 403 ? (`${status}` as Outcome) : 'allowed'
        cells += 1
        if (outcome !== expected || status === 500)
          mismatches.push(`${operation.id} for ${role} at ${relation}: ${outcome} (${status}), expected ${expected}`)
      }
      // Different callers at the same time, so that their waits for the database overlap.
      for (const callers of Object.values(Object.groupBy(expectations(operation), ({ relation }) => relation)))
        await (operation.stream === true || 'secret' in access || 'public' in access
          ? inTurn(callers, check)
          : Promise.all(callers.map(check)))
      expect.soft(mismatches).toEqual([])
    }
    expect(operations.length).toBeGreaterThan(40)
    expect(cells).toBeGreaterThan(1200)
  })

  test('gives the same response for an out-of-scope organisation as for a missing one', { timeout: 300_000 }, async () => {
    const different: string[] = []
    let compared = 0
    for (const operation of operations) {
      const { access } = operation
      if (!('may' in access) || access.within === 'post') continue
      const role = roleNames.find((name) => holds(name, access.may))
      if (role === undefined) continue
      await resetOutOfScopeLimit()
      const missing = await probe(personOf(role), operation, buildPathParams(operation, randomUUID(), undefined))
      expect(missing.status, operation.id).toBe(404)
      for (const relation of ['parent', 'sibling', 'other'] as const) {
        const outside = await probe(personOf(role), operation, buildPathParams(operation, testApp.node(relation).id, records.get(relation)))
        compared += 1
        if (JSON.stringify(outside) !== JSON.stringify(missing)) different.push(`${operation.id} at ${relation}`)
      }
    }
    expect(different).toEqual([])
    expect(compared).toBeGreaterThan(80)
  })

  test('gives the same response for a record of another organisation as for a missing record', async () => {
    const different: string[] = []
    let compared = 0
    const recordOperations: Operation[] = operations.filter(({ path, body, method, access }) => {
      const names = [...path.matchAll(/:([A-Za-z]+)/g)].map((match) => match[1])
      const named = names.includes('memberId') || names.includes('gatheringId')
      return 'may' in access && named && (method === 'GET' || body === undefined)
    })
    for (const operation of recordOperations) {
      const { access } = operation
      if (!('may' in access)) continue
      const role = roleNames.find((name) => holds(name, access.may))
      if (role === undefined) continue
      for (const relation of ['parent', 'sibling', 'other'] as const) {
        const foreign = records.get(relation)
        const address = { ...buildPathParams(operation, testApp.node('own').id, undefined), ...pickPathParams(operation, foreign) }
        const blank = buildPathParams(operation, testApp.node('own').id, undefined)
        const ask = (params: Record<string, string>) => personOf(role).ask(operation, { params: params, purpose: '核对' })
        const [found, missing] = [await ask(address), await ask(blank)]
        compared += 1
        if (found.status !== 404 || JSON.stringify(found) !== JSON.stringify(missing)) {
          different.push(`${operation.id} with a record of ${relation}: ${found.status} ${JSON.stringify(found.body)}`)
        }
      }
    }
    expect(different).toEqual([])
    expect(compared).toBeGreaterThan(10)
  })
})

const pickPathParams = (operation: Operation, of: Records | undefined): Record<string, string> =>
  Object.fromEntries(Object.entries({ ...of }).filter(([name]) => operation.path.includes(`:${name}`)))

interface Expectation {
  role: Role | 'NOBODY'
  relation: Relation
  expected: Outcome
}

async function inTurn<T>(items: T[], work: (item: T) => Promise<void>): Promise<void> {
  for (const item of items) await work(item)
}

/** Yields the outcome that the contract declares for each role and relation. */
function* expectations(operation: Operation): Generator<Expectation> {
  const { access } = operation
  // Without the secret, every role is rejected. cases.smoke.test.ts covers calls with a secret.
  if ('secret' in access) {
    for (const role of ['NOBODY', ...roleNames] as const) yield { role, relation: 'own', expected: '401' }
    return
  }
  const isPublic = 'public' in access
  yield { role: 'NOBODY', relation: 'own', expected: isPublic ? 'allowed' : '401' }
  for (const role of roleNames) {
    if (!('may' in access)) {
      yield { role, relation: 'own', expected: 'allowed' }
      continue
    }
    for (const relation of access.within === 'post' ? (['own'] as const) : relations) {
      const allowed = access.expect[role]?.includes(relation) ?? false
      yield { role, relation, expected: allowed ? 'allowed' : holds(role, access.may) ? '404' : '403' }
    }
  }
}

test('access.expect lists exactly the roles that have the permission', () => {
  const mismatches = operations.flatMap(({ id, access }) =>
    'may' in access
      ? roleNames
          .filter((role) => holds(role, access.may, /* at own organisation */ true) !== role in access.expect)
          .map((role) => `${id}: ${role}`)
      : [],
  )
  expect(mismatches).toEqual([])
})

test("only roles with permission to read members can read a member's record", async () => {
  const { memberId } = records.get('own') ?? { memberId: '' }
  const params = { organisationId: testApp.node('own').id, memberId }
  expect(await personOf('BRANCH_SECRETARY').call(members.getMember, { params })).toMatchObject({ id: memberId })
  for (const role of ['MEMBER', 'SYSTEM_ADMIN', 'SECURITY_ADMIN', 'AUDITOR'] as const) {
    expect(await personOf(role).refusal(members.getMember, { params })).toMatchObject({ status: 403 })
  }
})
