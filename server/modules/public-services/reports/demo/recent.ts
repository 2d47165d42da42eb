/** Open reports with photos in 楚雄市, and two complaints, created through the real procedure. */
import { randomUUID } from 'node:crypto'
import { applyStep, readCaseDetail } from '#modules/core/cases'
import { anonymousOwner, type Context, type Services, sql } from '#platform'
import type { Answers, Spot } from '#procedures'
import { personComplaintCode } from '#procedures/reports'
import { claimReportFiles, fileReport, type ReportSubmission } from '../submit.ts'
import { drawScene } from './scenes.ts'

/** A report is dispatched after half an hour, and fixed an hour later if it has a result. */
const reports: readonly [scene: string, category: string, hoursAgo: number, what: string, address: string, spot: Spot, result?: string][] =
  [
    ['rubbish', 'E0102', 0.1, '垃圾桶旁堆放多袋生活垃圾，异味较大', '水街西入口', [101.5146, 25.0502]],
    ['manhole', 'C0101', 0.15, '井盖移位，存在安全隐患', '古镇北门', [101.5208, 25.0592]],
    ['stall', 'E0501', 0.7, '水果摊占道经营，影响通行', '广场东侧路口', [101.5222, 25.0538]],
    ['lamp', 'C0102', 14, '路灯连续两晚不亮，出行不便', '江畔步道中段', [101.5256, 25.0511]],
    ['pothole', 'C0201', 30, '路面出现坑洞，车辆通行颠簸', '西区停车场出口', [101.5138, 25.0574]],
    ['pothole', 'C0201', 960, '人行道地砖大面积松动，雨天积水', '古镇南路', [101.5192, 25.0472]],
    ['rubbish', 'E0102', 22, '巷口垃圾未及时清运', '北区三号巷', [101.5262, 25.0578], '垃圾已清运，并增加清运频次。'],
    ['manhole', 'C0101', 27, '污水井盖未盖严', '水街南段', [101.5178, 25.0488], '井盖已复位并加固。'],
    ['lamp', 'C0102', 46, '巷道路灯损坏', '西区五号巷', [101.5166, 25.0586], '已更换灯具，恢复照明。'],
  ]

const complaints = [
  [20, '反映有干部在工程发包中优亲厚友，请予核查。'],
  [50, '反映有工作人员违规收受商户礼品，请予核查。'],
] as const

export async function seedRecentReports(ctx: Context, services: Services): Promise<void> {
  const earlier = <T>(hours: number, work: (past: Context) => Promise<T>) =>
    ctx.as(ctx.caller, work, new Date(ctx.now.getTime() - hours * 3_600_000))
  const file = (hours: number, input: Omit<ReportSubmission, 'called' | 'source'>) =>
    earlier(hours, (past) =>
      fileReport(
        past,
        services,
        { id: randomUUID(), secret: randomUUID() },
        { ...input, areaCode: '532301102006', called: '', source: 'PHONE' },
      ),
    )
  const take = async (hours: number, number: string, step: string, side: string, answers: Answers) => {
    const detail = await readCaseDetail(ctx, services, sql`k.county = '532301' and k.number = ${number}`)
    await earlier(hours, (past) =>
      applyStep(past, services, detail, { entryId: randomUUID(), step, side, nodeId: detail.offices.get(side)?.id ?? null, answers }),
    )
  }
  const upload = async (photo: Buffer) =>
    (await services.files.put(ctx, randomUUID(), '现场照片.jpg', await services.files.prepare(photo, anonymousOwner), anonymousOwner)).id
  for (const [n, [scene, category, hours, what, address, spot, note]] of reports.entries()) {
    const fileIds = [await upload(await drawScene(scene, false, n))]
    const number = await file(hours, { what, address, spot, category, fileIds })
    if (hours < 0.5) continue
    await take(hours - 0.5, number, 'dispatch', 'centre', { category, ownership: 'PUBLIC' })
    if (note !== undefined) {
      fileIds.push(await upload(await drawScene(scene, true, n)))
      await take(hours - 1.5, number, 'fix', 'unit', { note, after: await claimReportFiles(ctx, fileIds.slice(1)) })
    }
    await ctx.query(
      sql`update reports.report set summary = words, photo_ids = ${fileIds}::uuid[] where county = '532301' and number = ${number}`,
    )
  }
  for (const [hours, what] of complaints) await file(hours, { what, address: '', category: personComplaintCode, fileIds: [] })
}
