/** Demo rosters. The units of the flood drill have officers with accounts around the clock; the other emergency offices have only names. */
import { randomUUID } from 'node:crypto'
import { dutyOfficeOf } from '#modules/command/jurisdictions'
import { agencyId, findPlaces } from '#modules/directory/agencies'
import { demoCounty } from '#modules/directory/organisations'
import { addDemoEntries, demoPersonName, lastDayOfShift } from '#modules/directory/registers'
import { addDemoUsers, parseDemoUsers } from '#modules/portal/identity'
import { type Context, type Job, type Services, sql } from '#platform'
import { addDays, countDaysInclusive, dayOf } from '#rules'
import { overlaps } from '../gaps.ts'
import { planRotation } from '../rotation.ts'
import { loadShifts, spanOf } from '../shifts.ts'
import { toAnswers } from '../write.ts'
import { addSecondOfficers, type DemoRoster, listOfficeRosters } from './offices.ts'

const users = `
应急值班与联动单位
19900000111 | 刀文慧 | 金平县应急管理局 · 值班员 | 轮值白班、夜班，申请换班，交接未结事件。 | CASE_OFFICER agency 532530000000 EMERGENCY
19900000112 | 何俊峰 | 金平县应急管理局 · 值班员 | 轮值白班、夜班，申请启动应急状态。 | CASE_OFFICER agency 532530000000 EMERGENCY
19900000113 | 马成林 | 金平县应急管理局 · 负责人 | 带班，编排值班表，确认启动应急状态，设置预警规则。 | AGENCY_HEAD agency 532530000000 EMERGENCY
19900000114 | 白雪峰 | 红河州应急管理局 · 值班员 | 轮值，关注各县（市）事件和预警。 | CASE_OFFICER agency 532500000000 EMERGENCY
19900000115 | 普正国 | 红河州应急管理局 · 负责人 | 带班，提级指挥重大事件。 | AGENCY_HEAD agency 532500000000 EMERGENCY
19900000116 | 王树清 | 金平县水务局 · 值班员 | 签收指派，到场后续报水情。 | CASE_OFFICER agency 532530000000 WATER
19900000117 | 李秀珍 | 金平县水务局 · 值班员 | 值班或备班，值班员未签收时接收指派。 | CASE_OFFICER agency 532530000000 WATER
19900000118 | 陈德明 | 金平县水务局 · 负责人 | 带班，备班人员也未签收时接收指派。 | AGENCY_HEAD agency 532530000000 WATER
19900000119 | 黄永贵 | 金平县交通运输局 · 值班员 | 签收指派，抢通道路并续报。 | CASE_OFFICER agency 532530000000 TRANSPORT
19900000120 | 邓小兰 | 金平县交通运输局 · 值班员 | 值班或备班，值班员未签收时接收指派。 | CASE_OFFICER agency 532530000000 TRANSPORT
19900000121 | 张国平 | 金平县交通运输局 · 负责人 | 带班，备班人员也未签收时接收指派。 | AGENCY_HEAD agency 532530000000 TRANSPORT
`

const drillRosters: DemoRoster[] = [
  [agencyId('532530000000', 'EMERGENCY'), 'DAY_NIGHT', ['杨晓东', '刀文慧', '何俊峰'], ['马成林'], '0873-0000119'],
  [agencyId('532500000000', 'EMERGENCY'), 'FULL', ['李永华', '白雪峰'], ['普正国'], '0873-0000100'],
  [agencyId('532530000000', 'WATER'), 'FULL', ['王树清', '李秀珍'], ['陈德明'], '0873-0000131'],
  [agencyId('532530000000', 'TRANSPORT'), 'FULL', ['黄永贵', '邓小兰'], ['张国平'], '0873-0000132'],
  // The registers' demo has a week of nights at 金水河镇, so those days get only a day shift.
  [agencyId('532530102000'), 'FULL', ['罗小琴', '李建明'], ['赵国华'], '0870-0000110'],
  [agencyId('532530102000'), 'DAY', ['罗小琴', '李建明'], ['赵国华'], '0870-0000110'],
]

/** Lists the duty offices down to the counties, and those of the demo county's townships. */
async function listEmergencyRosters(ctx: Context): Promise<DemoRoster[]> {
  const offices = await ctx.query(sql<{ id: string }>`
    select id from areas.area a, lateral ${dutyOfficeOf(sql`a.code`)} office(id)
    where a.level in ('PROVINCE', 'PREFECTURE', 'COUNTY') or a.parent_code = ${demoCounty.padEnd(12, '0')}
    order by a.level = 'TOWNSHIP', a.code`)
  const names = (first: number, count: number) => Array.from({ length: count }, (_, n) => demoPersonName(first + n))
  return offices.flatMap(({ id }, n): DemoRoster[] => {
    const officers = [...(id === agencyId('530000000000', 'EMERGENCY') ? ['张云峰'] : []), ...names(n * 7, 4)]
    return drillRosters.some(([unitId]) => unitId === id) ? [] : [[id, 'FULL', officers, names(n * 7 + 4, 3), `0870-0001${100 + n}`]]
  })
}

/** Fills the free time from the first of the month until `days` from today. A rotation's order depends only on the date. */
async function fillRosters(ctx: Context, services: Services, rosters: readonly DemoRoster[], days: number): Promise<void> {
  const today = dayOf(ctx.now)
  const [from, to] = [`${addDays(today, -1).slice(0, 7)}-01`, addDays(today, days)]
  const unitIds = [...new Set(rosters.map(([unitId]) => unitId))]
  const [places, { shifts }] = await Promise.all([findPlaces(ctx, unitIds), loadShifts(ctx, unitIds, from, addDays(to, 1))])
  const inOrder = (names: readonly string[], perDay: number) =>
    names.map((_, n) => ({ name: names[(n + perDay * countDaysInclusive('2000-01-01', from)) % names.length] ?? '', accountId: null }))
  const entries = places.flatMap((place) => {
    const taken = shifts.filter(({ unitId }) => unitId === place.id).map(spanOf)
    return rosters.flatMap(([unitId, pattern, officers, leaders, phone]) => {
      if (unitId !== place.id) return []
      const people = { officers: inOrder(officers, pattern === 'DAY_NIGHT' ? 2 : 1), leaders: inOrder(leaders, 1) }
      const planned = planRotation({ from, to, pattern, dayStart: '08:00', nightStart: '20:00', phone, ...people })
      const free = planned.filter((shift) => !taken.some((span) => overlaps(span, spanOf(shift))))
      taken.push(...free.map(spanOf))
      return free.map((shift) => {
        const deputy = shift.deputy?.name === shift.leader?.name ? null : shift.deputy
        return { id: randomUUID(), place, answers: toAnswers({ ...shift, deputy }), until: lastDayOfShift(shift) }
      })
    })
  })
  await addDemoEntries(ctx, services, 'shifts', entries)
}

export async function seed(ctx: Context, services: Services): Promise<void> {
  await addDemoUsers(ctx, services, parseDemoUsers(users))
  await fillRosters(ctx, services, drillRosters, 31)
}

async function fillOtherRosters(ctx: Context, services: Services): Promise<void> {
  const emergencyRosters = await listEmergencyRosters(ctx)
  const plannedIds = new Set([...drillRosters, ...emergencyRosters].map(([unitId]) => unitId))
  const officeRosters = (await listOfficeRosters(ctx)).filter(([unitId]) => !plannedIds.has(unitId))
  await fillRosters(ctx, services, emergencyRosters, 14)
  await fillRosters(ctx, services, officeRosters, 31)
}

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  await addSecondOfficers(ctx, services)
  await fillOtherRosters(ctx, services)
}

/** Keeps the rosters ahead of the clock in a demo that runs for weeks. */
export const extendDemoRosters = (services: Services): Job => ({
  name: 'roster.extendDemo',
  cron: '10 16 * * *',
  async work(ctx) {
    await fillRosters(ctx, services, drillRosters, 31)
    await fillOtherRosters(ctx, services)
  },
})
