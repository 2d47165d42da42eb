/** Demo history of emergency events. Floods and landslides fall in the rainy season, and fires in the dry season. */
import { agencyId } from '#modules/directory/agencies'
import type { Node } from '#platform'
import { addDays, SeededRandom } from '#rules'
import { type CaseScript, cycle, parseTable, placeChoice, type ScriptStep, toWeekday } from './script.ts'
import { type DemoVillage, spreadOverYear } from './spread.ts'

/** Season, kind, department, its name, event, task and result. */
const events = parseTable(`
wet | NATURAL | TRANSPORT | 交通运输局 | 强降雨导致道路边坡塌方 | 设置警示标志，抢通道路 | 塌方已清理，道路恢复通行
wet | NATURAL | LAND | 自然资源局 | 地质灾害隐患点出现裂缝 | 转移受威胁群众，加密监测 | 群众已转移，监测数据稳定
wet | NATURAL | HOUSING | 住房和城乡建设局 | 低洼路段积水严重 | 抽排积水，疏通管网 | 积水已排除，无人员被困
dry | ACCIDENT | EMERGENCY | 应急管理局 | 林缘地带发现火情 | 组织扑救，看守火场 | 明火已扑灭，无人员伤亡
dry | NATURAL | WATER | 水务局 | 水源不足导致群众饮水困难 | 应急送水，启用备用水源 | 备用水源已接通，供水恢复
any | ACCIDENT | POLICE | 公安局 | 货车侧翻造成交通中断 | 救助人员，疏导交通 | 车辆已拖离，交通恢复
any | HEALTH | HEALTH | 卫生健康局 | 多名群众聚餐后身体不适 | 组织救治，开展调查 | 患者均已好转，样品已送检
any | OTHER | CIVIL_AFFAIRS | 民政局 | 发现走失老人需要救助 | 妥善安置，联系家属 | 老人已由家属接回
any | OTHER | CIVIL_AFFAIRS | 民政局 | 困难群众住房受损，需临时安置 | 安排住所，发放救助物资 | 已安置并发放临时救助金
dry | OTHER | CIVIL_AFFAIRS | 民政局 | 流浪人员露宿街头 | 核实身份，提供救助 | 已护送至救助站
any | HEALTH | HEALTH | 卫生健康局 | 学校多名学生出现发热症状 | 开展排查，指导消毒 | 学生已就医，教室已消毒
any | HEALTH | AGRICULTURE | 农业农村局 | 养殖户报告家禽异常死亡 | 采样检测，消毒圈舍 | 已排除重大动物疫情
any | ACCIDENT | MARKET | 市场监督管理局 | 电梯故障导致人员被困 | 组织救援，停梯检查 | 人员已救出，电梯已检修
any | ACCIDENT | HOUSING | 住房和城乡建设局 | 餐馆发生燃气泄漏 | 关闭阀门，疏散人员 | 老化软管已更换，险情排除
any | ACCIDENT | WATER | 水务局 | 供水主管破裂，片区停水 | 抢修管道，临时供水 | 管道已修复
any | NATURAL | URBAN | 城市管理局 | 大风致行道树倒伏 | 清除树木，排查隐患 | 倒伏树木已清运
any | ACCIDENT | EMERGENCY | 应急管理局 | 民房电气线路起火 | 断电灭火，疏散住户 | 火已扑灭，无人员伤亡
any | SECURITY | LABOUR | 人力资源和社会保障局 | 工地发生劳资纠纷 | 核实情况，组织协商 | 用工单位已足额支付工资
any | SECURITY | JUSTICE | 司法局 | 土地边界纠纷引发争执 | 到场劝导，组织调解 | 双方已签订调解协议`)

function routineEvent(village: DemoVillage, on: string, random: SeededRandom): CaseScript {
  const season = on.slice(5) >= '05-15' && on.slice(5) < '11' ? 'wet' : 'dry'
  const [, kind, matter, name, what, task, result] = random.of(events.filter(([when]) => when === 'any' || when === season))
  const unit = placeChoice({ id: agencyId(`${village.code.slice(0, 6)}000000`, matter), name: `${village.countyName}${name}` })
  return {
    procedure: 'event',
    area: `${village.code.slice(0, 9)}000`,
    on,
    answers: {
      what,
      where: `${village.countyName}${village.name}`,
      kind,
      source: random.of(['CALL', 'GRID', 'GRID', 'HOTLINE', 'DUTY']),
      level: 'ROUTINE',
    },
    steps: [
      ['call', 0, { unit, task }],
      ['arrive', 0],
      ['finish', 0, { result }],
      ['close', 0],
    ],
  }
}

/** An event commanded at the level of the agency or party committee, which takes part in the response. */
export function gradedEvent(village: DemoVillage, agency: Node, n: number, on: string): CaseScript {
  const level = agency.county.endsWith('0000') ? 'II' : agency.county.endsWith('00') ? 'III' : 'IV'
  const order = { level, expected: '三天', unit: placeChoice(agency), task: '按预案分工做好群众转移安置保障' }
  const request = { level, need: '请求支援专业力量和安置物资' }
  const command: Record<typeof level, ScriptStep[]> = {
    IV: [['respond', 0, order]],
    III: [
      ['toPrefecture', 0, request],
      ['prefectureCommands', 0, order],
    ],
    II: [
      ['toPrefecture', 0, request],
      ['toProvince', 0, request],
      ['provinceCommands', 0, order],
    ],
  }
  const what = cycle(
    [
      '山体滑坡威胁住户安全',
      '大风冰雹造成房屋受损',
      '山体崩塌导致道路中断',
      '山洪冲毁便桥和农田',
      '泥石流淤埋村道',
      '连续降雨致民房墙体开裂',
      '河堤出现局部垮塌',
      '雷击导致片区停电',
    ],
    n,
  )
  const review = {
    cause: '局地灾害性天气影响',
    lesson: '预警及时，物资调运仍需提速',
    change: '在乡镇前置应急物资',
    above: '已书面报告上级政府',
  }
  return {
    procedure: 'event',
    area: `${village.code.slice(0, 9)}000`,
    on,
    answers: { what, where: `${village.countyName}${village.name}`, kind: 'NATURAL', source: 'GRID', level },
    steps: [
      ...command[level],
      ['reportUp', 0, { reported: '已电话报告上级政府总值班室' }],
      ...(level === 'IV' ? [] : [['instruct', 0, { instruction: '全力保障群众安全，严防次生灾害。' }] as const]),
      ['arrive', 0],
      ['finish', 2, { result: '受影响群众已妥善安置' }],
      ['standDown', 3, { final: '已向上级政府总值班室终报' }],
      ['review', 8, review],
    ],
  }
}

export function eventScripts(villages: readonly DemoVillage[], agencies: readonly Node[], today: string): CaseScript[] {
  const random = new SeededRandom('events')
  return [
    ...villages.flatMap((village) => spreadOverYear(today, village.weight * 4, random).map((on) => routineEvent(village, on, random))),
    ...agencies.map((agency, n) => {
      const near = villages.filter(
        ({ code, isHome }) => code.startsWith(agency.county.replace(/(00)+$/, '')) && (isHome || agency.kind === 'DEPARTMENT'),
      )
      return gradedEvent(random.of(near.length > 0 ? near : villages), agency, n, toWeekday(addDays(today, -14 - n * 15)))
    }),
  ]
}
