/** Fixed reports in 金平县 whose photos are published, for the governance board. */
import { randomUUID } from 'node:crypto'
import { applyStep, readCaseDetail } from '#modules/core/cases'
import { demoId } from '#modules/directory/organisations'
import { anonymousOwner, type Context, type Services, sql } from '#platform'
import type { Answers } from '#procedures'
import { claimReportFiles, fileReport } from '../submit.ts'
import { drawScene } from './scenes.ts'

const fixes = [
  { scene: 'pothole', category: 'C0201', hoursAgo: 20, what: '进村路口路面塌陷积水', note: '路面已修补平整。' },
  { scene: 'stall', category: 'E0501', hoursAgo: 33, what: '赶街天摊位占用人行道', note: '已引导至集市摊区经营。' },
  { scene: 'lamp', category: 'C0102', hoursAgo: 44, what: '活动室门前路灯不亮', note: '已更换灯具，恢复照明。' },
]

/** Each report is dispatched after half an hour, and fixed an hour later. */
export async function seedPublishedFixes(ctx: Context, services: Services): Promise<void> {
  const { files } = services
  const { county, areaCode } = await ctx.get(sql<{ county: string; areaCode: string }>`
    select county, area_code from organisations.organisation where id = ${demoId('branch', '隔界村')}`)
  for (const [n, { scene, category, hoursAgo, what, note }] of fixes.entries()) {
    const timeAfter = (hours: number) => new Date(ctx.now.getTime() + (hours - hoursAgo) * 3_600_000)
    async function upload(isFixed: boolean): Promise<string> {
      const photo = await files.prepare(await drawScene(scene, isFixed, n + 20), anonymousOwner)
      return (await files.put(ctx, randomUUID(), '现场照片.jpg', photo, anonymousOwner)).id
    }
    const [before, after] = [await upload(false), await upload(true)]
    const token = { id: randomUUID(), secret: randomUUID() }
    const submission = { what, category, areaCode, address: '', called: '', source: 'PHONE' as const, fileIds: [before] }
    const number = await ctx.as(ctx.caller, (past) => fileReport(past, services, token, submission), timeAfter(0))
    const isThisReport = sql`k.county = ${county} and k.number = ${number}`
    async function take(hours: number, step: string, side: string, answers: Answers): Promise<void> {
      const detail = await readCaseDetail(ctx, services, isThisReport)
      const entry = { entryId: randomUUID(), step, side, nodeId: detail.offices.get(side)?.id ?? null, answers }
      await ctx.as(ctx.caller, (past) => applyStep(past, services, detail, entry), timeAfter(hours))
    }
    await take(0.5, 'dispatch', 'centre', { category, ownership: 'PUBLIC' })
    await take(1.5, 'fix', 'unit', { note, after: await claimReportFiles(ctx, [after]) })
    await ctx.query(sql`update reports.report k set summary = words, photo_ids = ${[before, after]}::uuid[] where ${isThisReport}`)
  }
}
