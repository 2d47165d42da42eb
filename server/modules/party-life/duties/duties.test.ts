/** Tests how the duties of a village branch with 11 members change with gatherings, structural changes, moves and time. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { listDuties, summariseDuties } from '#contract/party-life/duties'
import { putChange } from '#contract/directory/organisations'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { type Context, type Node, rebuildProjection, sql, transact } from '#platform'
import { addDays, addMonths, type DutyContext, dayOf, calculateDuties } from '#rules'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { backdatePosts, holdThemeDay } from '../../../test/drivers/gathering.ts'
import { dutiesProjection } from './projections.ts'
import { sendDutyReminders, recomputeDueOrganisations } from './jobs.ts'
import { measures } from './read.ts'
import { recompute } from './recompute.ts'

let testApp: TestApp
let secretary: Person
let recorder: Person
const branch = (): Node => testApp.node('甲村党支部')

/** Runs work as the system with the clock set to `moment`. */
const runAt = <T>(moment: string, work: (ctx: Context) => Promise<T>) => transact(testApp.app.jobsPool, work, { now: new Date(moment) })

interface Row {
  ruleId: string
  period: string
  periodEnd: string
  state: string
  required: number
  done: number
  why: { zh: string; en: string }
}

const listStoredDuties = (node: Node) =>
  testApp.inside((ctx) =>
    ctx.query(sql<Row>`
      select rule_id as "ruleId", period, period_end as "periodEnd", state, required, done, why from duties.duty
      where county = ${node.county} and organisation_id = ${node.id} order by rule_id, period`),
  )

const dutyOf = async (node: Node, ruleId: string, period: string) =>
  (await listStoredDuties(node)).find((row) => row.ruleId === ruleId && row.period === period)

const listRecomputedEvents = (node: Node) =>
  testApp.inside((ctx) =>
    ctx.query(sql<{ months: string[] }>`
      select data -> 'months' as months from platform.event where type = 'duties.organisation.recomputed' and node_id = ${node.id} order by position`),
  )

beforeAll(async () => {
  testApp = await createTestApp()
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch(), { name: '李书记' })
  recorder = await testApp.signIn('RECORDER', branch(), { name: '王记录' })
  await testApp.addMembers(branch(), 11)
  await testApp.catchUp()
})

afterAll(() => testApp.close())

describe('a theme day', () => {
  test("once confirmed, meets its month's duty after one projection run and is listed in the duty @main", async () => {
    const month = dayOf(new Date()).slice(0, 7)
    expect(await dutyOf(branch(), 'MEET-THEME', month)).toMatchObject({ required: 1, done: 0 })
    // Months before the branch started using the platform are not missed.
    expect((await dutyOf(branch(), 'MEET-THEME', addMonths(dayOf(new Date()), -3).slice(0, 7)))?.state).toBe('NOT_APPLICABLE')
    const { gatheringId } = await holdThemeDay(recorder, secretary, branch())
    await testApp.catchUp()
    const { items } = await secretary.call(listDuties, {
      params: { organisationId: branch().id },
      query: { ruleId: 'MEET-THEME', limit: 200 },
    })
    expect(items.find((duty) => duty.period === month)).toMatchObject({
      organisationName: '甲村党支部',
      ruleName: '每月相对固定1天开展主题党日',
      citation: '《中国共产党支部工作条例（试行）》第十六条',
      state: 'MET',
      required: 1,
      done: 1,
      gatheringIds: [gatheringId],
      why: {
        zh: `${month.slice(0, 4)}年${Number(month.slice(5))}月应开展主题党日1次，已有1次，已完成。《中国共产党支部工作条例（试行）》第十六条`,
      },
    })
    expect((await listRecomputedEvents(branch())).at(-1)?.months).toContain(month)
  })

  test('recorded weeks late meets the duty as a late entry, and the event names only that month @main', async () => {
    const begun = new Date(Date.now() - 45 * 86_400_000)
    const month = dayOf(begun).slice(0, 7)
    // Nothing was recorded in time before today.
    expect((await dutyOf(branch(), 'MEET-THEME', month))?.state).toBe('NOT_APPLICABLE')
    await holdThemeDay(recorder, secretary, branch(), 0, begun.toISOString())
    await testApp.catchUp()
    const duty = await dutyOf(branch(), 'MEET-THEME', month)
    expect(duty).toMatchObject({ state: 'MET_LATE_ENTRY', done: 1 })
    expect(duty?.why.zh).toContain('已有1次（补录1次），已完成')
    expect((await listRecomputedEvents(branch())).at(-1)).toEqual({ months: [month] })
  })

  test('is counted in the monthly dashboard totals', async () => {
    const [counted] = measures
    const rows = await testApp.inside((ctx) =>
      ctx.query(sql<{ met: number }>`
        select value::int as met from (${counted?.rows(sql`select ${branch().county}::text, ${branch().id}::uuid`, '')}) sums where measure = 'dutiesMet'`),
    )
    const storedDuties = await listStoredDuties(branch())
    expect(rows.reduce((sum, row) => sum + row.met, 0)).toBe(storedDuties.filter((row) => row.state.startsWith('MET')).length)
    expect(storedDuties.filter((row) => row.state.startsWith('MET'))).toHaveLength(2)
  })
})

test('duties missed since a branch joined the platform stay missed after its first record', async () => {
  const since = `${addMonths(dayOf(new Date()), -3).slice(0, 7)}-01`
  await backdatePosts(testApp, branch(), since)
  await testApp.inside((ctx) => recompute(ctx, [branch().id]))
  expect((await dutyOf(branch(), 'MEET-THEME', since.slice(0, 7)))?.state).toBe('MISSED')
  expect((await dutyOf(branch(), 'MEET-THEME', addMonths(since, -1).slice(0, 7)))?.state).toBe('NOT_APPLICABLE')
})

// A member account is not enough, because only officers can record gatherings.
test('duties do not apply to a branch until it has an officer account', async () => {
  const node = testApp.node('丙村党支部')
  await testApp.signIn('MEMBER', node)
  const since = `${addMonths(dayOf(new Date()), -3).slice(0, 7)}-01`
  await backdatePosts(testApp, node, since)
  await testApp.inside((ctx) => recompute(ctx, [node.id]))
  expect((await dutyOf(node, 'MEET-THEME', since.slice(0, 7)))?.state).toBe('NOT_APPLICABLE')
})

describe('which duties apply', () => {
  test('a branch with eleven full members and no committee must elect one, but owes no committee meetings', async () => {
    const rows = await listStoredDuties(branch())
    expect(rows.filter((row) => row.ruleId === 'MEET-COMMITTEE')).toMatchObject([{ period: '-', state: 'NOT_APPLICABLE' }])
    expect(rows.find((row) => row.ruleId === 'ORG-COMMITTEE-MIN')).toMatchObject({
      state: 'DUE_SOON',
      periodEnd: '2199-12-31',
      why: { zh: '有正式党员11人，达到7人，尚未设立支部委员会：应当选举产生支部委员会。《中国共产党支部工作条例（试行）》第二十条' },
    })
  })

  test('once a committee is elected, its meetings are required and the duty to elect one disappears', async () => {
    const node = testApp.node('乙村党支部')
    const ids = await testApp.addMembers(node, 7)
    const admin = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
    const today = dayOf(new Date())
    const startOn = addMonths(today, -2)
    const roles = ['书记', '组织委员', '宣传委员'] as const
    await admin.call(putChange, {
      params: { organisationId: node.id, changeId: randomUUID() },
      body: {
        documentNo: '甲组发〔2026〕1号',
        decidedOn: today,
        effectiveOn: today,
        change: {
          kind: 'TERM',
          term: {
            seq: 1,
            startOn,
            nominalEndOn: addMonths(startOn, 60),
            extendedTo: null,
            seats: roles.map((role, n) => ({
              role,
              memberId: ids[n] ?? '',
              name: '张三',
              from: startOn,
              until: null,
              source: 'ELECTED' as const,
            })),
          },
        },
      },
    })
    await testApp.catchUp()
    const rows = await listStoredDuties(node)
    expect(rows.find((row) => row.ruleId === 'ORG-COMMITTEE-MIN')).toBeUndefined()
    expect(rows.find((row) => row.ruleId === 'MEET-COMMITTEE' && row.period === today.slice(0, 7))).toMatchObject({ required: 1, done: 0 })
    expect(rows.find((row) => row.ruleId === 'MEET-COMMITTEE' && row.period === addMonths(today, -6).slice(0, 7))?.state).toBe(
      'NOT_APPLICABLE',
    )
  })

  test('group meetings are required once a group has existed for half of the period', async () => {
    const node = testApp.node('乙村党支部')
    const admin = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
    expect(await dutyOf(node, 'MEET-GROUP', '-')).toMatchObject({ state: 'NOT_APPLICABLE', required: 0 })
    const today = dayOf(new Date())
    const effectiveOn = addMonths(today, -3)
    const organisation = { name: '第一党小组', shortName: '第一党小组', organisationKind: 'GROUP' as const, sector: 'RURAL' as const }
    await admin.call(putChange, {
      params: { organisationId: node.id, changeId: randomUUID() },
      body: {
        documentNo: '甲组发〔2026〕3号',
        decidedOn: effectiveOn,
        effectiveOn,
        change: { kind: 'CREATE', newId: randomUUID(), parentId: node.id, ...organisation },
      },
    })
    await testApp.catchUp()
    expect(await dutyOf(node, 'MEET-GROUP', '-')).toBeUndefined()
    expect(await dutyOf(node, 'MEET-GROUP', today.slice(0, 7))).toMatchObject({ required: 1, done: 0 })
    expect(await dutyOf(node, 'MEET-GROUP', addMonths(today, -5).slice(0, 7))).toMatchObject({ state: 'NOT_APPLICABLE' })
  })

  test('a branch founded in the second half of a month owes nothing in that month', async () => {
    const founded = randomUUID()
    const admin = await testApp.signIn('COMMITTEE_ADMIN', '甲县委')
    await admin.call(putChange, {
      params: { organisationId: testApp.node('甲县委').id, changeId: randomUUID() },
      body: {
        documentNo: '甲组发〔2026〕2号',
        decidedOn: '2026-03-17',
        effectiveOn: '2026-03-17',
        change: {
          kind: 'CREATE',
          newId: founded,
          parentId: testApp.node('甲镇党委').id,
          name: '甲镇新村党支部',
          shortName: '新村党支部',
          organisationKind: 'BRANCH',
          sector: 'RURAL',
        },
      },
    })
    await runAt('2026-04-10T12:00:00+08:00', (ctx) => recompute(ctx, [founded]))
    const node = { ...testApp.node('甲镇党委'), id: founded }
    expect(await dutyOf(node, 'MEET-THEME', '2026-02')).toBeUndefined()
    expect((await dutyOf(node, 'MEET-THEME', '2026-03'))?.state).toBe('NOT_APPLICABLE')
    expect((await dutyOf(node, 'MEET-THEME', '2026-04'))?.state).toBe('UPCOMING')
    expect((await dutyOf(node, 'ORG-BRANCH-MIN', '-'))?.state).toBe('DUE_SOON')
  })
})

describe('the stored duties', () => {
  test('equal the result of the pure function', async () => {
    const node = testApp.node('丙村党支部')
    await testApp.inside((ctx) => recompute(ctx, [node.id]))
    const circumstances: DutyContext = {
      county: node.county,
      kind: 'BRANCH',
      units: [],
      establishedOn: '2010-07-01',
      dissolvedOn: null,
      term: null,
      counts: { full: 0, all: 0 },
      committees: [],
      groups: [],
      exceptions: [],
      recordsFrom: dayOf(new Date()),
    }
    const pure = calculateDuties(circumstances, [], dayOf(new Date())).map(
      ({ ruleId, period, periodEnd, state, required, done, sentence }) => ({
        ruleId,
        period,
        periodEnd,
        state,
        required,
        done,
        why: sentence,
      }),
    )
    const order = (rows: Row[]) => rows.toSorted((a, b) => (`${a.ruleId} ${a.period}` < `${b.ruleId} ${b.period}` ? -1 : 1))
    expect(order(await listStoredDuties(node))).toEqual(order(pure))
    expect(pure.length).toBeGreaterThan(20)
  })

  test('are unchanged by a projection rebuild, and an unchanged recomputation emits no event', async () => {
    const branches = ['甲村党支部', '乙村党支部', '丙村党支部'].map((name) => testApp.node(name).id)
    const everything = () =>
      testApp.inside((ctx) =>
        ctx.query(
          sql`select * from duties.duty where organisation_id = any(${branches}::uuid[]) order by organisation_id, rule_id, period`,
        ),
      )
    await testApp.catchUp()
    await testApp.inside((ctx) => recompute(ctx, branches))
    const before = await everything()
    const events = await listRecomputedEvents(branch())
    await testApp.inside((ctx) => recompute(ctx, [branch().id]))
    expect(await listRecomputedEvents(branch())).toEqual(events)
    await rebuildProjection(testApp.app.jobsPool, dutiesProjection)
    expect(await everything()).toEqual(before)
    expect(before.length).toBeGreaterThan(100)
  })
})

describe('the date change job', () => {
  const period = '2025-03'
  const node = () => testApp.node('丙村党支部')
  const states = async (ruleId: string) => (await dutyOf(node(), ruleId, period))?.state

  test('marks a duty as due soon and then missed on the days set by the rules, without any event', async () => {
    await testApp.signIn('RECORDER', node())
    await backdatePosts(testApp, node(), '2025-01-01')
    await runAt('2025-03-10T12:00:00+08:00', (ctx) => recompute(ctx, [node().id]))
    expect(await states('MEET-THEME')).toBe('UPCOMING')
    for (const [day, state] of [
      ['2025-03-20', 'UPCOMING'],
      ['2025-03-21', 'DUE_SOON'],
      ['2025-04-07', 'DUE_SOON'],
      ['2025-04-08', 'MISSED'],
    ] as const) {
      await runAt(`${day}T00:02:00+08:00`, recomputeDueOrganisations)
      expect([day, await states('MEET-THEME')]).toEqual([day, state])
    }
  })

  test('deletes duties older than fourteen months', async () => {
    await runAt('2026-06-01T00:02:00+08:00', recomputeDueOrganisations)
    expect(await states('MEET-THEME')).toBeUndefined()
    expect((await dutyOf(node(), 'MEET-THEME', '2025-04'))?.state).toBe('MISSED')
  })
})

describe('reminders', () => {
  const inbox = (person: Person) =>
    testApp.inside((ctx) =>
      ctx.query(sql<{ title: { zh: string }; because: { zh: string }; once: string }>`
        select title, because, once from platform.notification where account_id = ${person.accountId} and kind = 'duties.reminder' order by once`),
    )

  test('go only to the secretary and recorder, in the daytime, once at seven days and once at one day before the deadline', async () => {
    const node = testApp.node('丙村党支部')
    const [branchSecretary, branchRecorder, member] = await Promise.all([
      testApp.signIn('BRANCH_SECRETARY', node),
      testApp.signIn('RECORDER', node),
      testApp.signIn('MEMBER', node),
    ])
    const hour = (day: string, time: string) => runAt(`${day}T${time}:00+08:00`, (ctx) => sendDutyReminders(ctx))
    await runAt('2026-05-24T09:00:00+08:00', (ctx) => recompute(ctx, [node.id]))
    await hour('2026-05-23', '09:10')
    expect(await inbox(branchSecretary)).toEqual([])
    await hour('2026-05-24', '07:59')
    await hour('2026-05-24', '20:00')
    expect(await inbox(branchSecretary)).toEqual([])
    await hour('2026-05-24', '09:10')
    await hour('2026-05-24', '14:10')
    const first = await inbox(branchSecretary)
    expect(first).toMatchObject([
      {
        title: { zh: '请在2026年5月31日前开展主题党日' },
        because: { zh: '您是丙村党支部的书记或记录人，期末前7天提醒一次。依据：《中国共产党支部工作条例（试行）》第十六条' },
      },
    ])
    await hour('2026-05-29', '09:10')
    expect(await inbox(branchSecretary)).toEqual(first)
    await hour('2026-05-30', '09:10')
    expect(await inbox(branchSecretary)).toHaveLength(2)
    expect(await inbox(branchRecorder)).toEqual(await inbox(branchSecretary))
    expect(await inbox(member)).toEqual([])
    expect(await inbox(secretary)).toEqual([])
  })

  test('are sent in batches until every branch has been reminded', async () => {
    const branches = ['甲村党支部', '乙村党支部'].map((name) => testApp.node(name))
    const secretaries = await Promise.all(branches.map((node) => testApp.signIn('BRANCH_SECRETARY', node)))
    const reminded = async () => (await Promise.all(secretaries.map(inbox))).filter((items) => items.length > 0).length
    await runAt('2026-05-25T09:00:00+08:00', (ctx) =>
      recompute(
        ctx,
        branches.map((node) => node.id),
      ),
    )
    const runBatch = () => runAt('2026-05-25T09:10:00+08:00', (ctx) => sendDutyReminders(ctx, 1))
    while ((await reminded()) === 0) expect(await runBatch()).toBe('again')
    expect(await reminded()).toBe(1)
    while ((await runBatch()) === 'again');
    expect(await reminded()).toBe(2)
    await testApp.inside((ctx) =>
      recompute(
        ctx,
        branches.map((node) => node.id),
      ),
    )
  })
})

describe('reading', () => {
  test('the list pages through descendants without gaps and excludes other organisations', async () => {
    await backdatePosts(testApp, branch(), '2025-01-01')
    await testApp.inside((ctx) => recompute(ctx, [branch().id]))
    await testApp.catchUp()
    const admin = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
    const params = { organisationId: testApp.node('甲镇党委').id }
    const all = await admin.call(listDuties, { params, query: { reach: 'below', limit: 200 } })
    const pages: typeof all.items = []
    for (let cursor: string | undefined; ;) {
      const page = await admin.call(listDuties, {
        params,
        query: { reach: 'below', limit: 37, ...(cursor === undefined ? {} : { cursor }) },
      })
      pages.push(...page.items)
      if (page.next === null) break
      cursor = page.next
    }
    expect(pages.slice(0, 200)).toEqual(all.items)
    expect(new Set(pages.map((d) => `${d.organisationId} ${d.ruleId} ${d.period}`)).size).toBe(pages.length)
    expect(new Set(pages.map((d) => d.organisationName))).toEqual(new Set(['甲村党支部', '乙村党支部', '新村党支部']))
    const missed = await admin.call(listDuties, { params, query: { reach: 'below', state: 'MISSED', ruleId: 'MEET-GENERAL', limit: 200 } })
    expect(missed.items).toEqual(pages.filter((d) => d.state === 'MISSED' && d.ruleId === 'MEET-GENERAL'))
    expect(missed.items.length).toBeGreaterThan(0)
    expect((await admin.refusal(listDuties, { params: { organisationId: testApp.node('丙村党支部').id } })).status).toBe(404)
    expect(await admin.refusal(listDuties, { params, query: { cursor: 'elsewhere' } })).toMatchObject({ status: 400, code: 'INVALID' })
  })

  test('a date range returns the periods that overlap it', async () => {
    const today = dayOf(new Date())
    const month = today.slice(0, 7)
    const from = `${month}-01`
    const { items } = await secretary.call(listDuties, {
      params: { organisationId: branch().id },
      query: { from, until: addDays(addMonths(from, 1), -1), limit: 200 },
    })
    const periods = new Set(items.map((duty) => duty.period))
    expect(periods).toEqual(new Set(['-', month, today.slice(0, 4), `${today.slice(0, 4)}-Q${Math.ceil(Number(today.slice(5, 7)) / 3)}`]))
  })

  test('the summary returns counts without identifying any branch', async () => {
    const admin = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
    const { items } = await admin.call(summariseDuties, { params: { organisationId: testApp.node('甲镇党委').id } })
    const theme = items.find((item) => item.ruleId === 'MEET-THEME')
    expect(Object.values(theme?.counts ?? {}).reduce((sum, n) => sum + n, 0)).toBe(3)
    expect(JSON.stringify(items)).not.toContain(branch().id)
    // A superior can also summarise a past quarter.
    const on = addMonths(dayOf(new Date()), -4)
    const past = await admin.call(summariseDuties, { params: { organisationId: testApp.node('甲镇党委').id }, query: { on } })
    expect(past.items.filter(({ ruleId }) => ruleId === 'MEET-GENERAL').map(({ period }) => period)).toEqual([
      `${on.slice(0, 4)}-Q${Math.ceil(Number(on.slice(5, 7)) / 3)}`,
    ])
    expect(past.items.filter(({ period }) => period === '-')).toEqual([])
  })
})

describe('moving a branch', () => {
  test('shows its duties to the new superior and hides them from the old one', async () => {
    const admin = await testApp.signIn('ORG_DEPARTMENT', '省委')
    const other = await testApp.signIn('ORG_DEPARTMENT', '省委')
    const params = { organisationId: branch().id, changeId: randomUUID() }
    const body = {
      documentNo: '省组发〔2026〕9号',
      decidedOn: dayOf(new Date()),
      effectiveOn: dayOf(new Date()),
      change: { kind: 'MOVE' as const, newParentId: testApp.node('乙镇党委').id },
    }
    await withApproval(other, () => admin.call(putChange, { params, body }))
    await testApp.catchUp()
    const below = async (name: string) => {
      const { items } = await admin.call(listDuties, {
        params: { organisationId: testApp.node(name).id },
        query: { reach: 'below', limit: 200 },
      })
      return new Set(items.map((duty) => duty.organisationName))
    }
    expect([...(await below('乙镇党委'))].sort()).toEqual(['丙村党支部', '甲村党支部'])
    expect((await below('甲镇党委')).has('甲村党支部')).toBe(false)
  })
})
