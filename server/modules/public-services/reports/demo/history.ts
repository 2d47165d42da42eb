/** A year of solved reports in every county. */
import {
  type CaseScript,
  type DemoVillage,
  listDemoVillages,
  parseTable,
  placeChoice,
  spreadOverYear,
  toWeekday,
  writeClosedScripts,
} from '#modules/core/cases'
import { agencyId } from '#modules/directory/agencies'
import { type Context, insert, type Services } from '#platform'
import type { Spot } from '#procedures'
import { categories, handlingUnits } from '#procedures/reports'
import { dayOf, SeededRandom } from '#rules'
import { getPublicLocation } from '../places.ts'
import { deriveStatusColumns, dueAt } from '../row.ts'
import { seedRecentReports } from './recent.ts'

/** Category, problem and result. */
const problems = parseTable(`
E0102 | 生活垃圾堆放，未及时清运 | 垃圾已清运，地面已冲洗。
E0102 | 垃圾桶满溢，异味较大 | 已清运并增设垃圾桶。
E0102 | 路边有人倾倒厨余垃圾 | 已清理，并对周边商户进行提醒。
E0103 | 装修渣土长期堆放 | 渣土已清运完毕。
E0105 | 沟渠内漂浮物较多 | 已完成打捞和清淤。
E0201 | 墙面张贴大量小广告 | 小广告已清除。
E0301 | 工地夜间施工噪声扰民 | 已责令调整施工时间。
E0402 | 供水管道破裂漏水 | 管道已修复，供水正常。
E0404 | 消防通道被杂物堵塞 | 杂物已清理，通道恢复畅通。
E0501 | 摊贩占道经营，影响通行 | 已引导至指定区域经营。
E0501 | 商铺货物占用人行道 | 货物已移入店内。
E0502 | 车辆乱停，堵塞出入口 | 车辆已驶离，并补划禁停标线。
C0101 | 井盖破损，存在安全隐患 | 已更换井盖。
C0102 | 路灯不亮，夜间出行不便 | 已更换灯具，恢复照明。
C0102 | 多盏路灯时亮时灭 | 线路故障已排除。
C0201 | 路面破损，出现坑洼 | 路面已修补平整。`)

const addresses = ['农贸市场门口', '小学东侧', '卫生室旁', '文化广场', '客运招呼站', '主街北段', '主街南段', '篮球场旁', '停车场入口']

function reportScript(village: DemoVillage, on: string, random: SeededRandom): CaseScript[] {
  const [category, what, note] = random.of(problems)
  const settings = categories.find(({ code }) => code === category)
  if (settings === undefined) return []
  const { unit: to, time, timeIn } = settings
  const unit = placeChoice({ id: agencyId(`${village.code.slice(0, 6)}000000`, to), name: `${village.countyName}${handlingUnits[to].zh}` })
  const days = (timeIn === 'workingDays' ? random.below(time) : 0) + (random.permille(70) ? 3 : 0)
  return [
    {
      procedure: 'report',
      area: village.code,
      on,
      answers: { category, what, address: random.of(addresses), village: village.name, mentions: false },
      steps: [
        ['dispatch', 0, { category, ownership: 'PUBLIC', to, unit, time, timeIn, final: false }],
        ['fix', days, { note, final: true }],
        ['confirm', days, { verdict: random.permille(880) ? 'GOOD' : random.of(['FAIR', 'FAIR', 'BAD']) }],
        ['close', days, { confirmed: true, drawn: false }],
      ],
    },
  ]
}

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const [today, random] = [dayOf(ctx.now), new SeededRandom('reports')]
  const scripts = (await listDemoVillages(ctx)).flatMap((village) =>
    spreadOverYear(today, village.weight * (village.code.startsWith('532301') ? 30 : 10), random).flatMap((day) =>
      reportScript(village, toWeekday(day), random),
    ),
  )
  const locations = new Map<string, Awaited<ReturnType<typeof getPublicLocation>>>()
  const rows = []
  for (const detail of await writeClosedScripts(ctx, services, scripts)) {
    const { county, id, number, areaCode, life } = detail
    const spot: Spot | null =
      areaCode === '532301102006' ? [(1_015_125 + random.below(150)) / 1e4, (250_485 + random.below(110)) / 1e4] : null
    const location = (spot === null ? locations.get(areaCode) : undefined) ?? (await getPublicLocation(ctx, areaCode, spot))
    locations.set(areaCode, location)
    const { what, address } = life.answers as { what?: string; address?: string }
    const answerBy = dueAt({
      defined: detail.defined,
      life: { ...life, entries: life.entries.slice(0, 2) },
    })
    rows.push({
      county,
      id,
      number,
      ...deriveStatusColumns(detail),
      ...location,
      areaCode,
      spot,
      answerBy,
      ownership: 'PUBLIC',
      source: 'PHONE',
      words: what,
      summary: what,
      address,
      madeAt: detail.rows[0]?.at,
    })
  }
  if (rows.length > 0) await ctx.query(insert('reports.report', rows))
  await seedRecentReports(ctx, services)
}
