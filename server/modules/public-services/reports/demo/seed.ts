/** Demo reports in three counties, created step by step through the real procedure. */
import { applyStep, readCaseDetail } from '#modules/core/cases'
import { demoId } from '#modules/directory/organisations'
import { type Context, type Services, sql } from '#platform'
import { type Answers, list, type Spot, getCaseState } from '#procedures'
import { fileReport } from '../submit.ts'

type DemoStep = readonly [step: string, answers: Answers]

const [town, border, city] = ['532301102006', '532530102201', '530602004000']
const dispatchStep: DemoStep = ['dispatch', {}]
const solvedSteps = (note: string, verdict = 'GOOD'): DemoStep[] => [dispatchStep, ['fix', { note }], ['confirm', { verdict }]]
const returnStep = (to: string, note: string): DemoStep => ['notOurs', { to, note }]

const demoReports: readonly [
  area: string,
  hoursAgo: number,
  what: string,
  address: string,
  spot: Spot | undefined,
  steps: readonly DemoStep[],
][] = [
  [town, 400, '夜市收摊后垃圾堆在桥头，很臭', '桃花溪桥头', [101.5162, 25.0561], solvedSteps('已清运，冲洗了路面。')],
  [town, 200, '桥头又堆了垃圾', '桃花溪桥头', [101.5163, 25.0562], solvedSteps('已清运，加了两个垃圾桶。', 'FAIR')],
  [town, 150, '井盖松了，车一过就响', '古镇南门', [101.5205, 25.0492], solvedSteps('换了新井盖。')],
  [town, 120, '墙上贴满小广告', '东区巷口', [101.5251, 25.0533], solvedSteps('已铲除，补了墙漆。')],
  [town, 90, '烧烤摊占道，轮椅过不去', '火塘广场', [101.5211, 25.0548], [dispatchStep, ['fix', { note: '摊位已退回线内。' }]]],
  [town, 20, '三盏路灯不亮，晚上太黑', '北区步道', [101.5228, 25.0588], [dispatchStep, ['tell', { note: '是电缆坏了，配件明天到。' }]]],
  [town, 9, '楼顶加盖彩钢房', '西区', [101.5135, 25.0521], [dispatchStep]],
  [
    town,
    6,
    '河堤边堆着建筑垃圾',
    '龙川江边',
    [101.5268, 25.0499],
    [
      dispatchStep,
      returnStep('WATER', '在河道管理范围内。'),
      returnStep('HOUSING', '是工地倒的。'),
      returnStep('URBAN', '工地去年已经完工。'),
    ],
  ],
  [town, 0.4, '人行道地砖翘起，老人差点绊倒', '幼儿园门口', [101.5183, 25.0512], []],
  [town, 0.2, '酒吧音响太吵，半夜还在放', '酒吧街', [101.5236, 25.0565], []],
  [border, 300, '水管漏水，流了一路', '村口', undefined, solvedSteps('换了一节水管。')],
  [border, 100, '太阳能路灯不亮', '球场边', undefined, solvedSteps('换了电池。')],
  [city, 60, '公厕没有水', '农贸市场', undefined, solvedSteps('水泵修好了。', 'FAIR')],
  [city, 0.3, '树枝挡住了路口', '小学对面', undefined, []],
]

export async function seed(ctx: Context, services: Services): Promise<void> {
  for (const [areaCode, hoursAgo, what, address, spot, steps] of demoReports) {
    const after = <T>(hours: number, work: (pastCtx: Context) => Promise<T>) =>
      ctx.as(ctx.caller, work, new Date(ctx.now.getTime() - (hoursAgo - hours) * 3_600_000))
    const token = { id: demoId('token', what), secret: crypto.randomUUID() }
    const number = await after(0, (pastCtx) =>
      fileReport(pastCtx, services, token, { areaCode, what, address, spot, called: '', fileIds: [], source: 'PHONE' }),
    )
    let detail = await readCaseDetail(ctx, services, sql`k.number = ${number}`)
    const classification = { category: detail.life.answers['category'], ownership: areaCode === border ? 'COLLECTIVE' : 'PUBLIC' }
    for (const [n, [step, answers]] of [...steps, ['pass', { note: '到现场看过，已经办好。' }] as const].entries()) {
      // Only a random sample of reports gets a spot check.
      if (step === 'pass' && getCaseState(detail.life) !== 'CHECK') continue
      const [side = ''] = list(detail.defined.steps[step]?.by ?? [])
      const taken = {
        entryId: demoId('step', what, `${n}`),
        step,
        side,
        nodeId: detail.offices.get(side)?.id ?? null,
        answers: { ...classification, ...answers },
      }
      const before = detail
      detail = await after(n + 1, (pastCtx) => applyStep(pastCtx, services, before, taken))
    }
  }
  await ctx.query(sql`update reports.report set summary = words where state <> 'NEW'`)
}
