/**
 * Pages through every list of the contract on the demo, in every order that it offers. A new list is read without a change here, unless
 * it needs a record's id. `platform/db/listPage.test.ts` tests empty values of every type.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { z } from 'zod'
import { operations } from '#contract'
import type { Operation } from '#contract/operation'
import { listDemoPeople, me } from '#contract/portal/identity'
import { holds, type Role } from '#contract/roles'
import { type App, sql, transact } from '#platform'
import { dayOf } from '#rules'
import { openYigongli } from '../open.ts'
import { runStatement } from './harness/database.ts'
import { copyDemo, type DemoCopy } from './harness/demoCopy.ts'
import { Person, signInByName } from './harness/person.ts'

type Item = Record<string, unknown>
interface Page {
  items: Item[]
  next: string | null
  total?: number | null
}
interface Input {
  params?: object
  query?: object
  body?: object
}
type Read = (query: object) => ReturnType<Person['ask']>

const lists = operations.filter(({ query }) => query instanceof z.ZodObject && 'cursor' in query.shape && 'limit' in query.shape)

/** The demo has no two rows of these for any of its users, or they need a partner's key or a session's id. Their modules test them. */
const withoutRows = `assessments.listEvidenceRows assessments.listResultRows assessments.listSimulatedRows assessments.listUnitRows
  floating.listDoorChecks news.listFavourites partners.listDeliveries partners.listGiven partners.listGivenCases
  privacy.listMyFiles privacy.listMyPrivacyRequests statistics.listCounted statistics.listDifferences study.listQuestions`.split(/\s+/)

/** Each row of these gets two copies with other ids, which tie with it in every order. */
const copiedTables = [
  'identity.post_batch',
  'incidents.instruction',
  'knowledge.document',
  'knowledge.question',
  'news.submission',
  'platform.file',
]

let demo: DemoCopy
let app: App
let users: { person: Person; role: Role; organisationId: string }[]
let inputs: Record<string, Input>

/** The value of a column that most rows have. */
const findCommonest = (table: string, column: string): Promise<string> =>
  transact(app.jobsPool, async (ctx) => {
    const { value } = await ctx.get(
      sql<{ value: string }>`select mode() within group (order by ${sql.ref(column)}) as value from ${sql.table(table)}`,
    )
    return value
  })

beforeAll(async () => {
  demo = await copyDemo()
  app = await openYigongli(demo.config, demo.url, undefined, { isMigrated: true })
  for (const table of copiedTables)
    await runStatement(
      demo.url,
      `insert into ${table} select copy.* from ${table} t, generate_series(1, 2) n,
        jsonb_populate_record(t, jsonb_build_object('id', overlay(t.id::text placing left(md5(t.id::text || n), 12) from 25))) copy`,
    )
  const people = (await new Person(app.http).call(listDemoPeople)).items
  const holders = await transact(app.jobsPool, (ctx) =>
    ctx.query(sql<{ name: string; role: Role }>`
      select distinct a.name, p.role from platform.account a join platform.post p on p.account_id = a.id
      where a.name = any(${people.map(({ name }) => name)}::text[]) and p.until_day is null order by 1, 2`),
  )
  users = []
  for (const { name, role } of holders) {
    const person = await signInByName(app, name, role)
    const { organisationId = '' } = (await person.call(me)).posts.find(({ id }) => id === person.postId) ?? {}
    users.push({ person, role, organisationId })
  }
  await runStatement(demo.url, `update knowledge.question set account_id = '${users[0]?.person.accountId}'`)
  const formId = await findCommonest('forms.reply', 'form_id')
  const year = dayOf(new Date()).slice(0, 4)
  inputs = {
    'announcements.listReceipts': { params: { announcementId: await findCommonest('announcements.recipient', 'announcement_id') } },
    'audit.listEntries': { query: { operation: await findCommonest('platform.audit', 'operation') } },
    'cases.listCases': { query: { view: 'all' } },
    'forms.listMissingUnits': { params: { formId } },
    'forms.listReplies': { params: { formId } },
    'identity.listPostProposals': { query: { batchId: await findCommonest('identity.post_proposal', 'batch_id') } },
    'registers.listEntries': { params: { register: await findCommonest('registers.entry', 'register') } },
    'registers.listOpenEntries': { params: { register: 'exhibits' } },
    'reports.listPublicReports': { query: { area: await findCommonest('reports.report', 'area_code') } },
    'reports.listReports': { query: { view: 'all' } },
    'statistics.listCounted': { params: { year } },
    'sms.searchLog': { body: {} },
    'study.listCompletions': { params: { assignmentId: await findCommonest('study.assignment', 'id') } },
    'training.listNeeds': { params: { year } },
  }
})
afterAll(async () => {
  await app.close()
  await demo.close()
})

/** A long list is compared in its first rows only. */
const maxCompared = 9

/** Finds the user who sees the most rows, up to four. @throws if none sees two */
async function findReader(list: Operation): Promise<Read> {
  const { params, query, body } = inputs[list.id] ?? {}
  let best: { read: Read; count: number } | undefined
  for (const { person, role, organisationId } of users) {
    if ('may' in list.access && !holds(role, list.access.may, true)) continue
    const read: Read = (more) =>
      person.ask(list, {
        params: { organisationId, agencyId: organisationId, ...params },
        query: { ...query, ...more },
        body,
        purpose: '核对名单',
      } as never)
    const response = await read({ limit: 4 })
    expect(response.status).toBeLessThan(500)
    const count = response.status === 200 ? (response.body as Page).items.length : 0
    if (count > (best?.count ?? 1)) best = { read, count }
    if (count >= 4) break
  }
  if (best === undefined) throw new Error(`No demo user sees two rows of ${list.id}. Seed some, or give it an input.`)
  return best.read
}

async function readPage(read: Read, query: object): Promise<Page> {
  const { status, body } = await read(query)
  expect({ status, body }).toMatchObject({ status: 200 })
  return body as Page
}

/** Follows the cursors until the list ends or `max` rows are read. */
async function readRows(read: Read, query: object, max = Infinity): Promise<Item[]> {
  const rows: Item[] = []
  let cursor: string | undefined
  do {
    const { items, next } = await readPage(read, { ...query, cursor })
    rows.push(...items)
    cursor = next ?? undefined
  } while (cursor !== undefined && rows.length < max)
  return rows.slice(0, max)
}

/** A row without its signed links, which differ between requests. */
const keyOf = (item: Item): string => JSON.stringify(item, (name, value) => (name.endsWith('Url') ? undefined : value))

const pinyin = new Intl.Collator('zh')
const isEmpty = (value: unknown) => value === null || value === undefined || value === ''

/** Compares the first characters of texts only, because versions of ICU differ in the readings of rare ones. */
function compareValues(a: unknown, b: unknown, sign: number): number {
  if (isEmpty(a) || isEmpty(b)) return Number(isEmpty(a)) - Number(isEmpty(b))
  if (typeof a === 'number') return sign * (a - Number(b))
  const length = /^\d{4}-\d\d/.test(a as string) ? undefined : 1
  return sign * pinyin.compare((a as string).slice(0, length), (b as string).slice(0, length))
}

async function expectSorts(read: Read, sorts: readonly string[]): Promise<void> {
  const all = await readRows(read, { limit: 200 })
  expect((await readPage(read, { limit: 1, total: 'yes' })).total).toBe(all.length)
  for (const field of sorts)
    for (const sign of [1, -1]) {
      const sort = sign === 1 ? field : `-${field}`
      const rows = await readRows(read, { sort, limit: Math.ceil(all.length / 4) })
      expect(rows.map(keyOf).toSorted(), sort).toEqual(all.map(keyOf).toSorted())
      const values = rows.map((row) => row[field])
      expect(values, sort).toEqual(values.toSorted((a, b) => compareValues(a, b, sign)))
    }
  expect(await read({ sort: 'shoeSize' })).toMatchObject({
    status: 400,
    body: { fields: [{ path: 'query.sort', message: expect.stringMatching(`不能按“shoeSize”排序，可选：${sorts[0]}`) }] },
  })
}

test('the exceptions name existing lists, and none that can be sorted', () => {
  expect(lists.filter(({ id, sorts }) => withoutRows.includes(id) && sorts === undefined)).toHaveLength(withoutRows.length)
})

test.each(lists.filter(({ id }) => !withoutRows.includes(id)).map((list) => [list.id, list] as const))(
  '%s gives each row once, in every order',
  async (_id, list) => {
    const read = await findReader(list)
    const keys = (await readRows(read, { limit: maxCompared }, maxCompared)).map(keyOf)
    expect((await readRows(read, { limit: keys.length > 4 ? 2 : 1 }, maxCompared)).map(keyOf)).toEqual(keys)
    expect(await read({ cursor: '第2页~x' })).toMatchObject({ status: 400, body: { fields: [{ path: 'query.cursor' }] } })
    if (list.sorts !== undefined) await expectSorts(read, list.sorts)
  },
)
