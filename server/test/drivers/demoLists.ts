/** Reads any list of the contract on a copy of the demo's history, as the demo user who sees most of it. */
import { afterAll, beforeAll, expect } from 'vitest'
import type { Operation } from '#contract/operation'
import { listDemoPeople, me } from '#contract/portal/identity'
import { holds, type Role } from '#contract/roles'
import { type App, sql, transact } from '#platform'
import { dayOf } from '#rules'
import { openYigongli } from '../../open.ts'
import { runStatement } from '../harness/database.ts'
import { copyDemo, type DemoCopy } from '../harness/demoCopy.ts'
import { Person, signInByName } from '../harness/person.ts'

export type Item = Record<string, unknown>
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
export type Read = (query: object) => ReturnType<Person['ask']>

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

async function openDemo(): Promise<void> {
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
    'cases.listChoices': { params: { code: 'whistle', field: 'unit' } },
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
}

/** Opens the demo before the file's tests, and closes it after them. */
export function useDemoLists(): void {
  beforeAll(openDemo)
  afterAll(async () => {
    await app.close()
    await demo.close()
  })
}

/**
 * Finds the user who sees the most rows, up to four.
 * @param probe the query that must give these rows
 * @throws if none sees `min` rows
 */
export async function findReader(list: Operation, min = 2, probe: object = { limit: 4 }): Promise<Read> {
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
    const response = await read(probe)
    expect(response.status).toBeLessThan(500)
    const count = response.status === 200 ? (response.body as Page).items.length : 0
    if (count > (best?.count ?? min - 1)) best = { read, count }
    if (count >= 4) break
  }
  if (best === undefined) throw new Error(`No demo user sees ${min} rows of ${list.id}. Seed some, or give it an input.`)
  return best.read
}

export async function readPage(read: Read, query: object): Promise<Page> {
  const { status, body } = await read(query)
  expect({ status, body }).toMatchObject({ status: 200 })
  return body as Page
}
