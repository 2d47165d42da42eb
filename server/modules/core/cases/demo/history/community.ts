/** Demo history of co-building projects, whistles, residents' topics and members' voluntary work. */
import { randomUUID } from 'node:crypto'
import { agencyId } from '#modules/directory/agencies'
import type { Node } from '#platform'
import type { Member } from '#procedures'
import { addDays } from '#rules'
import { demoRegisterChoice } from '../demoCase.ts'
import { type CaseScript, cycle, parseTable, placeChoice, toWeekday } from './script.ts'
import type { DemoVillage } from './spread.ts'

/** Kind, department, need and result. */
const projects = parseTable(`
REPAIR | HOUSING | 背街小巷照明改造 | 安装太阳能路灯12盏
HEALTH | HEALTH | 老年人健康义诊 | 为86名老年人提供血压、血糖检测
ADVICE | MARKET | 餐饮商户食品安全培训 | 举办培训2场，覆盖商户45家
CARE | CIVIL_AFFAIRS | 独居老人结对关爱 | 结对探访独居老人18户
CLEANING | URBAN | 卫生死角集中清理 | 清理卫生死角9处，增设分类垃圾桶6组
ADVICE | LABOUR | 家门口就业专场招聘 | 组织14家企业到场招聘
GOODS | EMERGENCY | 微型消防站器材补充 | 配备灭火器20具并组织演练`)

/** Department, its name, problem and result. */
const whistles = parseTable(`
MARKET | 市场监督管理局 | 学校周边流动摊点存在食品安全隐患 | 检查摊点11个，督促整改3个
HOUSING | 住房和城乡建设局 | 临街房屋外墙砖脱落 | 已设置围挡并清除空鼓墙砖
URBAN | 城市管理局 | 集市占道经营影响通行 | 已划定临时经营区，道路恢复畅通
EMERGENCY | 应急管理局 | 出租房电动自行车违规充电 | 排查出租房32户，隐患已整改`)

/** Problem and result, for a branch's volunteers. */
const jointWork = parseTable(`
排水沟淤堵，需增派人手清理 | 已组织党员清理排水沟300米
独居老人住房漏雨，需协助修缮 | 已更换破损瓦片
防火宣传入户，需增派志愿者 | 已走访住户60户`)

/** A word of a department's name, and a problem within its remit with the result. */
const departmentWork = parseTable(`
财政 | 部分农户惠农补贴未到账 | 已更正7户的银行账号并补发
民政 | 困难家庭突发重病，急需救助 | 已入户核实并发放临时救助金
残疾人 | 重度残疾人家中缺少无障碍设施 | 已安装坡道和扶手
卫生 | 行动不便的老人无法参加体检 | 已安排家庭医生上门体检
人力资源 | 务工人员反映工资被拖欠 | 已督促用工单位结清工资
交通 | 通村公路护栏损坏 | 已更换护栏40米
水务 | 高处住户供水压力不足 | 已检修加压泵并更换阀门
自然资源 | 住户屋后边坡出现裂缝 | 已现场勘查并设立监测点
政务服务 | 高龄老人无法到窗口办事 | 已上门办理9件
纪 | 群众对集体收支公开内容有疑问 | 已核对账目并当面答复`)

/** Topic, reason, plan. */
const topics = parseTable(`
公共活动场地使用时间 | 晚间活动音量较大，影响周边住户休息 | 活动于21时前结束，并写入公约
生活垃圾投放点选址 | 现有投放点距离住户过近 | 将投放点迁至路口，每日清运两次
闲置房屋改建老年食堂 | 高龄、独居老人就餐不便 | 改造闲置用房一间，工作日供应午餐`)

const departmentOf = ({ code }: DemoVillage, matter?: string) => agencyId(`${code.slice(0, 6)}000000`, matter)
const solved = { solved: 'YES', remark: '问题已解决，群众反映良好' }

function comment({ id = '', procedure, on, answers }: CaseScript, at: Node, view: string): CaseScript {
  const about = { entryId: id, name: answers['what'], organisationId: at.id }
  return {
    procedure: `${procedure}-say`,
    at,
    on,
    answers: { about, view },
    steps: [['answer', 1, { answer: '建议已采纳，感谢您的参与。', hurts: false }]],
  }
}

export function projectScripts(at: Node, village: DemoVillage, n: number, today: string): CaseScript[] {
  // Only the demo users' departments have staff for a project in progress.
  const ages = village.isHome ? [12, 45, 80, 130, 190, 250, 320] : [24 + n * 2, 70 + n * 6, 190 + n * 9]
  return ages.flatMap((daysAgo, i) => {
    const [kind, matter, what, result] = cycle(projects, (village.isHome ? Number(village.code.startsWith('5325')) : n) + i)
    const [on, budget] = [toWeekday(addDays(today, -daysAgo)), 200_000 + (daysAgo % 9) * 50_000]
    const project: CaseScript = {
      id: randomUUID(),
      procedure: 'project',
      at,
      on,
      answers: { what: `${village.name}${what}`, kind, day: addDays(on, 30), time: 'WEEKEND' },
      steps: [
        ['ask', 1, { resource: demoRegisterChoice('resources', departmentOf(village, matter), 100, '党员志愿服务队') }],
        ['claim', 2, { plan: `计划${result}`, dueOn: addDays(on, 30), budget }],
        ['finish', 21, { result: `已${result}`, spent: budget - 12_000, hours: 24 + (daysAgo % 40) }],
        ['rate', 42, solved],
      ],
    }
    return village.isHome && i === 0 ? [project, comment(project, at, '建议提前公布具体时间和地点。')] : [project]
  })
}

/** A community's whistles and topics. */
export function neighbourhoodScripts(at: Node, village: DemoVillage, n: number, today: string): CaseScript[] {
  const calls = (village.isHome ? [9, 50, 140, 260] : [8 + n * 3, 70 + n * 15]).map((daysAgo, i): CaseScript => {
    const [matter, name, what, result] = cycle(whistles, n + i)
    return {
      procedure: 'whistle',
      at,
      on: toWeekday(addDays(today, -daysAgo)),
      answers: { what, kind: 'EVERYDAY', unit: placeChoice({ id: departmentOf(village, matter), name: `${village.countyName}${name}` }) },
      steps: [
        ['acknowledge', 0],
        ['arrive', 0],
        ['finish', 2, { result }],
        ['rate', 3, solved],
      ],
    }
  })
  const [what, why, plan] = cycle(topics, n)
  const on = toWeekday(addDays(today, village.isHome ? -25 : -10 - n * 14))
  const topic: CaseScript = {
    id: randomUUID(),
    procedure: 'topic',
    at,
    on,
    answers: { what: `${village.name}${what}`, why },
    steps: [
      ['sumUp', 18, { views: `多数群众建议：${plan}` }],
      ['plan', 19, { plan, dueOn: addDays(on, 50) }],
      ['finish', 42, { result: '已按议定方案落实' }],
      ['review', 45, solved],
    ],
  }
  return [...calls, topic, ...(village.isHome ? [comment(topic, at, '建议邀请周边住户代表参加议事会。')] : [])]
}

/** A branch's work with its community, and its members' small requests. */
export function branchScripts(at: Node, members: readonly Member[], host: Node, n: number, today: string): CaseScript[] {
  const on = toWeekday(addDays(today, -6 - n * 3))
  const community = placeChoice(host)
  const terms = '每季度联合开展一次志愿服务，活动场所相互开放'
  const agreement: CaseScript = {
    procedure: 'co-building',
    at,
    on,
    answers: { contact: at.name, community, terms, until: addDays(on, 365) },
    steps: [['agree', 1]],
  }
  const text = '卫生院将开展老年人免费体检，请携带身份证空腹参加。'
  return [
    // The branches of 楚雄市 have their agreements from the base demo.
    ...(host.county === '532301' && /楚雄|彝人/.test(at.name) ? [] : [agreement]),
    {
      procedure: 'room-loan',
      at,
      on,
      answers: { purpose: cycle(['技能交流会', '法律知识讲座', '文艺节目排练'], n), usedOn: addDays(on, 7) },
      steps: [['lend', 1]],
    },
    { procedure: 'loudspeaker', at, on, answers: { day: addDays(on, 4), text, times: 'MORNING', money: false }, steps: [['accept', 0]] },
    ...members.slice(1).flatMap((member, i): CaseScript[] => [
      {
        procedure: 'neighbour',
        at,
        on: addDays(on, -70),
        answers: { member, community, kinds: ['CARE', 'CLEANING'], times: ['WEEKEND'], contact: `通过${at.name}联系` },
        steps: [['welcome', 1]],
      },
      {
        procedure: 'volunteer-hours',
        at,
        on,
        answers: {
          member,
          community,
          what: cycle(['探访独居老人', '环境卫生整治', '反诈宣传'], n + i),
          day: addDays(on, -1),
          hours: 2 + i,
        },
        steps: [['confirm', 1]],
      },
    ]),
  ]
}

/** A whistle and a project of a community in which this unit took part. */
export function partnerScripts(unit: Node, community: Node, n: number, today: string): CaseScript[] {
  const [called, started] = [toWeekday(addDays(today, -16 - n)), toWeekday(addDays(today, -60 - n * 2))]
  const ownWork = [...departmentWork, ...whistles.map((row) => row.slice(1))].find(([word = '']) => unit.name.includes(word))
  const [what, result] = ownWork?.slice(1) ?? cycle(jointWork, n)
  return [
    {
      procedure: 'whistle',
      at: community,
      on: called,
      answers: { what, kind: 'EVERYDAY', unit: placeChoice(unit) },
      steps: [
        ['acknowledge', 0],
        ['arrive', 0],
        ['finish', 2, { result }],
        ['rate', 3, solved],
      ],
    },
    {
      procedure: 'project',
      at: community,
      on: started,
      answers: {
        what: cycle(['留守儿童周末课堂', '困难家庭走访慰问', '高龄老人上门探访'], n),
        kind: 'CARE',
        day: addDays(started, 30),
        time: 'WEEKEND',
      },
      steps: [
        ['ask', 1, { resource: demoRegisterChoice('resources', unit.id, 100, '党员志愿服务队') }],
        ['claim', 2, { plan: '每周安排两名党员参加', dueOn: addDays(started, 30), budget: 100_000 }],
        ['finish', 21, { result: '已开展活动3次', spent: 86_000, hours: 18 }],
        ['rate', 42, solved],
      ],
    },
  ]
}
