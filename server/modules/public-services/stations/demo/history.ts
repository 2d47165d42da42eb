/** Queues, appointments and inspections at the demo users' agencies. */
import { type CaseScript, cycle, parseTable, placeChoice, toWeekday, writeScripts } from '#modules/core/cases'
import { agencyId, findPlaces } from '#modules/directory/agencies'
import { demoId } from '#modules/directory/organisations'
import { demoPersonName, listDemoWorkplaces } from '#modules/directory/registers'
import { type Context, insert, type Node, type Services, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { putTicket } from '../queue.ts'

const findings = parseTable(`
办事指南未及时更新 | 已更换为最新版办事指南
无障碍通道堆放杂物 | 已清理通道并设置提示牌
服务时间公示牌破损 | 已重新制作公示牌`)

const appointments = (at: Node, n: number, today: string): CaseScript[] =>
  (at.kind === 'DEPARTMENT' ? [9, 4] : [20, 12, 9, 5, 3, 1]).map((daysAgo, i) => {
    const on = toWeekday(addDays(today, -daysAgo))
    const answers = {
      station: placeChoice(at),
      who: demoPersonName(900 + n * 7 + i),
      first: i % 3 === 2,
      day: addDays(on, 7),
      half: cycle(['MORNING', 'AFTERNOON'], i),
      what: cycle(['政策咨询', '提交申请材料', '领取办理结果'], n + i),
    }
    return { procedure: 'appointment', at, on, answers, steps: [['came', 7]] }
  })

function inspection(at: Node, station: Node, n: number, today: string): CaseScript {
  const [[found, done], on, amiss] = [cycle(findings, n), toWeekday(addDays(today, -10 - n * 14)), n % 2 === 0]
  const answers = { station: placeChoice(station), seenOn: on, amiss, findings: found }
  return {
    procedure: 'inspection',
    at,
    on,
    answers,
    steps: amiss
      ? [
          ['fix', 3, { done }],
          ['confirm', 5],
        ]
      : [],
  }
}

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const today = dayOf(ctx.now)
  for (const [n, at] of (await listDemoWorkplaces(ctx)).agencies.entries()) {
    const days = [1, 2, 3, 4, 5, 6, 7, 8].map((daysAgo) => addDays(today, -daysAgo)).filter((day) => day === toWeekday(day))
    const totals = days.map((day, i) => ({ county: at.county, stationId: at.id, day, taken: 12 + ((n * 5 + i * 7) % 19) }))
    await ctx.query(sql`${insert('stations.day', totals)} on conflict do nothing`)
    for (const [i, lane] of (['USUAL', 'FIRST', 'USUAL'] as const).entries())
      await putTicket(ctx, at, demoId('ticket', at.id, `${i}`), lane)
    const stations = await findPlaces(ctx, [agencyId(at.county === '532301' ? '532301102006' : '532530102201')])
    const inspections = stations.filter(({ id }) => id !== at.id).map((station) => inspection(at, station, n, today))
    await writeScripts(ctx, services, [...appointments(at, n, today), ...inspections])
  }
}
