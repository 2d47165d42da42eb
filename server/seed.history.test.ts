/** Checks the demo with its history, because much of it is inserted in bulk. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type App, type RawBuilder, sql, type Task, transact } from '#platform'
import { listImports } from '#contract/administration/imports'
import { getSeatedSession } from '#contract/appraisal/sessions'
import { searchAreas } from '#contract/directory/areas'
import { getMyDues } from '#contract/membership/dues'
import { listMyTasks } from '#contract/portal/tasks'
import { demoId } from '#modules/directory/organisations'
import { addMonths, dayOf } from '#rules'
import { openYigongli } from './open.ts'
import { copyDemo, type DemoCopy } from './test/harness/demoCopy.ts'
import { Person } from './test/harness/person.ts'
import { assertProjectionsConsistent } from './test/harness/projectionConsistency.ts'
import { listBrokenReferences } from './test/readers/references.ts'
import { holdSession } from './test/drivers/session.ts'

let demo: DemoCopy
let app: App
beforeAll(async () => {
  demo = await copyDemo()
  app = await openYigongli(demo.config, demo.url)
})
afterAll(async () => {
  await app.close()
  await demo.close()
})

const queryRows = <Row>(query: RawBuilder<Row>) => transact(app.jobsPool, (ctx) => ctx.query(query))
const signIn = (phone: string, role: string) =>
  transact(app.jobsPool, async (ctx) => {
    const { identity } = app.services
    const [accountId, deviceId] = [(await identity.findAccount(ctx, phone))?.id ?? '', crypto.randomUUID()]
    const postId = (await identity.posts(ctx, accountId)).find((post) => post.role === role)?.id ?? ''
    const token = await identity.openSession(ctx, accountId, deviceId, '手机')
    return new Person(app.http, { accountId, deviceId, postId, memberId: null, token })
  })

test('the history has valid foreign keys', async () => {
  expect(await listBrokenReferences(demo.url)).toEqual([])
})

test('the history has counts and duties that match the records', async () => {
  await expect(assertProjectionsConsistent(app)).resolves.toBeUndefined()
})

test.each([
  "dues.entry where kind = 'DUES'",
  "cases.case where procedure = 'transfer' and closed_on is not null",
  "cases.case where procedure = 'election' and state = 'SEATED'",
  "cases.case where procedure = 'admission'",
  'floating.registration',
  "reviews.review where state = 'CLOSED'",
  "organisations.change where kind = 'RENAME'",
])('the history has %s in all 16 prefectures', async (source) => {
  const prefectures = await queryRows(sql`
      select distinct left(area_code, 4) from organisations.organisation where id in (select organisation_id from ${sql.raw(source)})`)
  expect(prefectures).toHaveLength(16)
})

test('every finished class had learners', async () => {
  const empty = await queryRows(sql`
    select o.name from cases.case k join organisations.organisation o on o.id = k.organisation_id
    where k.procedure = 'training-class' and k.closed_on is not null
      and not exists (select from cases.case e where e.about_id = k.id and e.procedure = 'enrolment')`)
  expect(empty).toEqual([])
})

test('a course lasts at most a minute for 40 characters, and five for each other chapter', async () => {
  const inflated = await queryRows(sql`
    select title from study.pack where minutes > (
      select sum(case when part ->> 'kind' = 'ARTICLE' then ceil(length(part ->> 'text') / 40.0) else 5 end) from jsonb_array_elements(parts) part)`)
  expect(inflated).toEqual([])
})

test('the history leaves this month for 盘文亮 to pay', async () => {
  const { account } = await (await signIn('19900000004', 'MEMBER')).call(getMyDues)
  expect(account?.paidUntil).toBe(addMonths(dayOf(new Date()), -1).slice(0, 7))
})

test.each(['dues', 'candidates', 'meetings', 'studyHours', 'floating'] as const)('杨志强 has a finished import of %s', async (kind) => {
  const { items } = await (await signIn('19900000032', 'ORG_DEPARTMENT')).call(listImports, { query: { kind } })
  expect(items).toMatchObject([{ state: 'IMPORTED', counts: { failed: 0, unchanged: 0 } }])
  expect(items[0]?.counts.added).toBeGreaterThan(1)
})

test.each(['安和新村', '和顺新村'])('the former village %s leads to the community that replaced it', async (q) => {
  const { items } = await new Person(app.http).call(searchAreas, { query: { q, within: '532530000000' } })
  expect(items).toMatchObject([{ shortName: '和顺社区', officialCode: '532530208091' }])
})

test('no demo user has a task that chains unlabelled values, or a case task without a subject', async () => {
  const phones = await queryRows(sql<{ phone: string }>`select phone from identity.demo_person`)
  const tasks: Task[] = []
  for (const { phone } of phones) tasks.push(...(await (await signIn(phone, 'ANY')).call(listMyTasks)).items)
  expect(tasks.length).toBeGreaterThan(200)
  const isUnreadable = ({ kind, title, note }: Task) =>
    /\s·\s|？：|(^|[（，])[是否]($|[，）])/.test(title.zh + note.zh) || (kind === 'cases.handle' && note.zh === '')
  expect(tasks.filter(isUnreadable).map(({ title, note }) => `${title.zh} ${note.zh}`)).toEqual([])
})

test('the history lets the first three experts on the sign-in page score 昭通 today', async () => {
  const people = await queryRows(sql<{ phone: string }>`
      select phone from identity.demo_person where place > (select place + 1 from identity.demo_person where name = '赵建军') order by place limit 3`)
  const experts = await Promise.all(people.map(({ phone }) => signIn(phone, 'EXPERT')))
  const task = (await experts[0]?.call(listMyTasks))?.items.find(({ kind }) => kind === 'assessments.hold')
  expect(task?.title.zh).toContain('昭通')
  const params = { organisationId: demoId('highways'), sessionId: task?.key.split(':')[1] ?? '' }
  await holdSession(experts, params)
  expect(await experts[0]?.call(getSeatedSession, { params })).toMatchObject({ state: 'SETTLED' })
})
