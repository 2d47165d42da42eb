/** A year of closed incidents. Floods and landslides fall in the rainy season, and fires in the dry season. All of it is invented. */
import type { IncidentCategory } from '#contract/command/incidents'
import { type DemoVillage, listDemoVillages, parseTable, spreadOverYear } from '#modules/core/cases'
import type { Context } from '#platform'
import { addDays, dayOf, SeededRandom } from '#rules'
import { writeInstructions } from './seed.ts'
import { type DemoIncident, writeIncidents } from './write.ts'

/** Season, category, department, title, task and result. */
const routines = parseTable(`
wet | LANDSLIDE | TRANSPORT | 强降雨导致道路边坡塌方 | 设置警示标志，抢通道路 | 塌方已清理，道路恢复通行
wet | LANDSLIDE | LAND | 地质灾害隐患点出现裂缝 | 转移受威胁群众，加密监测 | 群众已转移，监测数据稳定
wet | FLOOD | HOUSING | 低洼路段积水严重 | 抽排积水，疏通管网 | 积水已排除，无人员被困
dry | FIRE | EMERGENCY | 林缘地带发现火情 | 组织扑救，看守火场 | 明火已扑灭，无人员伤亡
dry | NATURAL | WATER | 水源不足导致群众饮水困难 | 应急送水，启用备用水源 | 备用水源已接通，供水恢复
any | ACCIDENT | POLICE | 货车侧翻造成交通中断 | 救助人员，疏导交通 | 车辆已拖离，交通恢复
any | HEALTH | HEALTH | 多名群众聚餐后身体不适 | 组织救治，开展调查 | 患者均已好转，样品已送检
any | OTHER | CIVIL_AFFAIRS | 发现走失老人需要救助 | 妥善安置，联系家属 | 老人已由家属接回
any | OTHER | CIVIL_AFFAIRS | 困难群众住房受损，需临时安置 | 安排住所，发放救助物资 | 已安置并发放临时救助金
dry | OTHER | CIVIL_AFFAIRS | 流浪人员露宿街头 | 核实身份，提供救助 | 已护送至救助站
any | HEALTH | HEALTH | 学校多名学生出现发热症状 | 开展排查，指导消毒 | 学生已就医，教室已消毒
any | HEALTH | AGRICULTURE | 养殖户报告家禽异常死亡 | 采样检测，消毒圈舍 | 已排除重大动物疫情
any | ACCIDENT | MARKET | 电梯故障导致人员被困 | 组织救援，停梯检查 | 人员已救出，电梯已检修
any | URBAN | HOUSING | 餐馆发生燃气泄漏 | 关闭阀门，疏散人员 | 老化软管已更换，险情排除
any | URBAN | WATER | 供水主管破裂，片区停水 | 抢修管道，临时供水 | 管道已修复
any | URBAN | URBAN | 大风致行道树倒伏 | 清除树木，排查隐患 | 倒伏树木已清运
any | FIRE | EMERGENCY | 民房电气线路起火 | 断电灭火，疏散住户 | 火已扑灭，无人员伤亡
any | SECURITY | LABOUR | 工地发生劳资纠纷 | 核实情况，组织协商 | 用工单位已足额支付工资
any | SECURITY | JUSTICE | 土地边界纠纷引发争执 | 到场劝导，组织调解 | 双方已签订调解协议`)

const review = '经过和原因：局地灾害性天气影响\n经验教训：预警及时，物资调运仍需提速\n改进措施：在乡镇前置应急物资，汛前完成'

function toIncident(village: DemoVillage, day: string, random: SeededRandom, now: Date): DemoIncident {
  const season = day.slice(5) >= '05-15' && day.slice(5) < '11' ? 'wet' : 'dry'
  const [, category, matter = '', title = '', task = '', result = ''] = random.of(
    routines.filter(([when]) => when === 'any' || when === season),
  )
  const isGraded = ['FLOOD', 'LANDSLIDE', 'FIRE'].includes(category ?? '') && random.permille(400)
  const receivedAt = Date.parse(`${day}T00:00:00+08:00`) + random.throw() * 86_400_000
  return {
    areaCode: village.code,
    minutesAgo: Math.round((now.getTime() - receivedAt) / 60_000),
    title,
    address: '',
    category: category as IncidentCategory,
    level: isGraded ? 'IV' : 'ROUTINE',
    source:
      category === 'URBAN'
        ? random.of(['URBAN', 'HOTLINE', 'REPORT'])
        : isGraded
          ? 'WARNING'
          : random.of(['DUTY', 'DUTY', 'HOTLINE', 'REPORT']),
    pace: 0.6 + random.throw(),
    units: [{ matter, task, state: 'DONE', text: result }],
    result,
    ...(isGraded && { review }),
  }
}

export async function seedHistory(ctx: Context): Promise<void> {
  const random = new SeededRandom('incidents')
  const lastDay = addDays(dayOf(ctx.now), -2)
  const incidents = (await listDemoVillages(ctx)).flatMap((village) =>
    spreadOverYear(lastDay, village.weight * 8, random).map((day) => toIncident(village, day, random, ctx.now)),
  )
  await writeIncidents(ctx, 'history', incidents)
  // The history adds demo users.
  await writeInstructions(ctx)
}
