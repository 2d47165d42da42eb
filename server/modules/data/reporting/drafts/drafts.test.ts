import { strFromU8, unzipSync } from 'fflate'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { getBriefing, getWorkSummary } from '#contract/data/reporting'
import { getStatistics } from '#contract/membership/statistics'
import { listDuties } from '#contract/party-life/duties'
import { putReview } from '#contract/party-life/reviews'
import { setClock, sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withFacts } from '../../../../test/drivers/analytics.ts'
import { appointDuesClerks, assessDues, collectDues } from '../../../../test/drivers/dues.ts'
import { backdatePosts, beginThemeDay, earlierToday, holdThemeDay } from '../../../../test/drivers/gathering.ts'
import { registerMembers } from '../../../../test/drivers/membership.ts'

let testApp: TestApp
let township: Person
let secretary: Person
let recorder: Person
/** The secretary of a branch whose roster was entered today, without history. */
let newcomer: Person
let organisationId: string

beforeAll(async () => {
  setClock(new Date('2026-05-20T10:00:00+08:00'))
  testApp = await createTestApp()
  const branch = testApp.node('甲村党支部')
  organisationId = branch.id
  township = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  recorder = await testApp.signIn('RECORDER', '甲村党支部')
  newcomer = await testApp.signIn('BRANCH_SECRETARY', '丙村党支部')
  await registerMembers(newcomer, testApp.node('丙村党支部'), 3, { branchSince: null, bornOn: '1970-09-01' })
  await backdatePosts(testApp, branch, '2026-01-01')
  const [memberId = ''] = await registerMembers(township, branch, 8, { branchSince: '2020-01-01' })
  await registerMembers(township, branch, 1, { branchSince: '2020-01-01', mobility: 'FLOW_OUT', flowDestination: '浙江' })
  await registerMembers(township, branch, 1, {
    stage: 'PROBATIONARY',
    joinedOn: '2026-04-01',
    branchSince: '2026-04-01',
    fullMemberOn: null,
    gender: '2',
  })
  await registerMembers(township, testApp.node('乙村党支部'), 3, { branchSince: '2020-01-01' })
  const first = await holdThemeDay(recorder, secretary, branch, 0, earlierToday(100))
  await holdThemeDay(recorder, secretary, branch, 0, earlierToday(70), ['PARTY_LECTURE'])
  const { gatheringId } = await holdThemeDay(recorder, secretary, branch, 3, earlierToday(40))
  await beginThemeDay(recorder, branch)
  await appointDuesClerks(secretary, branch)
  await assessDues(secretary, branch, memberId, { fen: 200_000 })
  await collectDues(secretary, branch, [memberId])
  for (const year of ['2025', '2026']) await secretary.call(putReview, { params: { organisationId, year }, body: {} })
  await testApp.inside(async (ctx) => {
    await ctx.query(
      sql`update reviews.person set grade = case when member_id = ${memberId} then 'EXCELLENT' else 'QUALIFIED' end where not probationary`,
    )
    await ctx.query(sql`update reviews.review set state = 'CLOSED', closed_on = '2026-05-20' where year = '2026'`)
    await ctx.query(sql`update meetings.gathering set title = '学习新党章（书记讲党课），并开支部党员大会' where id = ${first.gatheringId}`)
    await ctx.query(sql`update meetings.gathering set title = '主题党日：<清沟>，并开展志愿服务' where id = ${gatheringId}`)
    await ctx.query(
      sql`insert into organisations.term (organisation_id, seq, start_on, nominal_end_on) values (${organisationId}, 2, '2026-03-01', '2031-03-01')`,
    )
  })
})
afterAll(() => testApp.close())

/** Downloads a Word file. In its text, each table cell ends with `|`. */
async function download(request: Parameters<typeof withFacts>[1]): Promise<{ text: string; charts: string[] }> {
  const bytes = await withFacts<Buffer>(testApp.app, request)
  const parts = unzipSync(bytes)
  return {
    text: strFromU8(parts['word/document.xml'] ?? new Uint8Array())
      .replaceAll('</w:tc>', '|')
      .replaceAll(/<[^>]+>/g, ''),
    charts: Object.entries(parts).flatMap(([name, part]) => (/chart\d+\.xml$/.test(name) ? strFromU8(part) : [])),
  }
}

describe('the briefing', () => {
  const read = (month: string) => download(() => township.ask(getBriefing, { params: { month } }))

  test('opens with the month, the year so far, changes and warnings, and its axes start at zero', async () => {
    const { text, charts } = await read('2026-04')
    expect(text).toContain('2026年4月，开展组织生活1场，新发展党员1名。年度累计2026年1至4月，开展组织生活3场，新发展党员1名。')
    expect(text).toContain('与上年末持平；党员13名，比上年末增长8.3%')
    expect(text).toContain('主要变化2026年4月，党员13名，比上年同期增长8.3%')
    expect(text).toMatch(/需要关注.*乙村党支部.*没有已确认的组织生活记录。.*1名流动党员没有.*参会率70.0%，比上月同期下降30.0个百分点。一、/)
    expect(text).toContain('（同比持平，环比持平）')
    expect(new Set(charts.map((chart) => chart.includes('<c:min val="0"/>')))).toEqual(new Set([true]))
  })

  test('covers several months, and names them instead of one', async () => {
    const { text } = await download(() => township.ask(getBriefing, { params: { month: '2026-04' }, query: { fromMonth: '2026-01' } }))
    expect(text).toContain('2026年1至4月数据简报')
    expect(text).toMatch(/2026年1至4月，开展组织生活3场.*年度累计.*期内到期的组织生活有\d+项逾期/)
    expect(text).not.toContain('当月')
  })

  test('counts the month’s overdue duties as their list does', async () => {
    const { text } = await read('2026-03')
    const { items } = await secretary.call(listDuties, { params: { organisationId }, query: { endsIn: '2026-03', state: 'MISSED' } })
    expect(text).toContain(`当月到期的组织生活有${items.length}项逾期`)
  })

  test('counts the overdue duties of the year’s earlier months', async () => {
    const { items } = await secretary.call(listDuties, { params: { organisationId }, query: { endsIn: '2026-01', state: 'MISSED' } })
    expect((await read('2026-02')).text).toContain(`本年此前各月到期的组织生活有${items.length}项逾期`)
    expect((await read('2026-01')).text).not.toContain('此前各月')
  })

  test('compares nothing with a time before the roster was entered', async () => {
    const { text } = await download(() => newcomer.ask(getBriefing, { params: { month: '2026-05' } }))
    expect(text).toContain('主要变化暂无可比的往期数据。')
    expect(text).not.toContain('持平')
  })

  test('marks the hidden months of a chart and explains the mark below it', async () => {
    const { text, charts } = await read('2026-05')
    expect(charts.flatMap((chart) => chart.match(/(?<=<c:v>)[^<]*\*/g) ?? [])).toEqual(['2026-05至今*'])
    expect(text.match(/图中标 \* 的月份/g)).toHaveLength(1)
  })

  test('says that a month has no records, and gives the earlier figure', async () => {
    const { text } = await read('2026-05')
    expect(text).toContain('组织生活场次暂无数据，上月同期为1场')
    expect(text).toMatch(/、[^，。]*2026年5月（本月未结束），暂无数据。/)
    expect(text).not.toMatch(/组织生活(场次)?0场/)
  })

  test('names no unit as idle while the month is running', async () => {
    expect((await read('2026-05')).text).not.toContain('没有已确认')
  })
})

describe('the work summary', () => {
  const read = async (person: Person, year = 2026, language: 'zh' | 'en' = 'zh') =>
    (await download(() => person.ask(getWorkSummary, { params: { year }, language }))).text

  test('states a branch’s confirmed records and leaves the judgements blank', async () => {
    const text = await read(secretary)
    for (const fact of [
      '截至2026年5月20日，共有党员10人，比上年末增加1人：发展入党1人。',
      '党课1次，主题党日3次。主题党日的主题有“学习新党章”“&lt;清沟&gt;，并开展志愿服务”。党课的主题有“学习新党章”。',
      '年内新发展党员1名。',
      '年内收缴党费10.00元，交费党员1名。',
      '已评议党员10人。其中，优秀1人，合格8人，未评定等次1人。',
      '共有流动党员1名。',
      '年内完成换届，本届任期为2026年3月1日至2031年3月1日。',
      '以志愿服务为主题的活动1场',
    ])
      expect.soft(text).toContain(fact)
    expect(text).toMatch(/三、主要成效【请填写[^】]+】四、存在问题【请填写[^】]+】五、下一步打算【请填写/)
  })

  test('of a committee equals the annual statistics and the duties of its branches', async () => {
    const text = await read(township)
    const params = { organisationId: testApp.node('甲镇党委').id }
    const { figures } = await township.call(getStatistics, { params: { ...params, year: 2026 } })
    const { items } = await township.call(listDuties, { params, query: { reach: 'below', ruleId: 'MEET-THEME', from: '2026-01-01' } })
    expect(text).toContain(figures?.sentence.zh)
    expect(text).toContain(`主题党日|${items.reduce((sum, { required }) => sum + required, 0)}|3|1|`)
    expect(text).toContain('完成换届的下级党组织有1个')
  })

  test('does not call the entry of a roster an increase', async () => {
    expect(await read(newcomer)).toContain('共有党员3人。党员中，')
  })

  test('of a running year does not count the birthdays of later months', async () => {
    expect(await read(newcomer)).toContain('从年龄看（按出生年月计算），51至55岁3人。')
  })

  test('of a past year has the ages at its end', async () => {
    expect(await read(secretary, 2025)).toContain('从年龄看，41至45岁9人。')
  })

  test('hides from a committee the dues of a single payer, as the data centre does', async () => {
    expect(await read(township)).toContain('党费收缴。【请填写：部分数据涉及人数较少')
  })

  test('has nothing of another branch, nor of a review that is still open', async () => {
    expect(await read(await testApp.signIn('BRANCH_SECRETARY', '乙村党支部'))).not.toMatch(/学习新党章|已评议|完成换届/)
    expect(await read(secretary, 2025)).not.toContain('已评议')
  })

  test('of a year without records has blanks and no figures', async () => {
    const text = await read(secretary, 2015)
    expect(text).toMatch(/基本情况【请填写：党员队伍.*主要工作【请填写：三会一课与主题党日、党员教育、.*志愿服务方面/)
    expect(text).not.toMatch(/\d[人名次场元|]/)
  })

  test('is written in English on request', async () => {
    expect(await read(secretary, 2026, 'en')).toContain('During the year: dues paid 10.00 yuan, members who paid 1.')
  })

  test.each([2027, 1999])('is refused for the year %s', async (year) => {
    expect((await secretary.refusal(getWorkSummary, { params: { year } })).fields[0]?.path).toMatch(/\.year$/)
  })
})
