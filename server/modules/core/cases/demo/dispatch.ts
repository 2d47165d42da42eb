/** Demo emergency dispatch (指挥调度) and duty shift (值班) cases in three counties. Some are pending for the demo users. */
import { agencyId } from '#modules/directory/agencies'
import { demoId } from '#modules/directory/organisations'
import { addDays, formatDay } from '#rules'
import { demoRegisterChoice, type DemoCase } from './demoCase.ts'

const [border, town, city] = ['532530102000', '532301102000', '530602004000'] as const
const office = (area: string, matter: string, name: string) => {
  const id = agencyId(area, matter)
  return { entryId: id, name, organisationId: id }
}
const civilAffairs = office('532530000000', 'CIVIL_AFFAIRS', '金平县民政局')

const event = (area: string, daysAgo: number, report: object, ...steps: DemoCase['steps']): DemoCase => ({
  procedure: 'event',
  at: agencyId(area),
  area,
  steps: [['open', 'town', '', daysAgo, { source: 'CALL', level: 'ROUTINE', ...report }], ['sort', 'machine', '', daysAgo], ...steps],
})

const handover = (area: string, ...steps: DemoCase['steps']): DemoCase => ({ procedure: 'handover', at: agencyId(area), steps })

/**
 * Builds a shift swap.
 * @param n the shift's date in days from today; each township has seven shifts (server/modules/directory/registers/demo/seed.ts)
 */
function swap(area: string, n: number, who: string, wish: string, ...steps: DemoCase['steps']): DemoCase {
  const answers = (today: string) => {
    const day = addDays(today, n)
    const place = [border, town, city].findIndex((one) => one === area) * 7 + n
    return { shift: demoRegisterChoice('shifts', agencyId(area), place, `${formatDay(day).zh}夜班`), day, wish }
  }
  return { procedure: 'shift-swap', at: agencyId(area), steps: [['open', 'duty', who, 1, answers], ...steps] }
}

/**
 * Accounts of the demo users on the sign-in page, which are seeded last. Their steps need these ids, so that a user cannot take over their
 * own shift.
 */
export const dutyAccounts = [
  ['罗小琴', demoId('account', '19900000052')],
  ['李建明', demoId('account', '19900000061')],
  ['赵国华', demoId('account', '19900000062')],
] as const

export const dispatchCases: readonly DemoCase[] = [
  event(border, 0, {
    what: '进村的路被落石堵了一半',
    where: '隔界村下寨到国门的弯道',
    since: '早上6点多',
    kind: 'NATURAL',
    source: 'GRID',
  }),
  event(border, 0, { what: '独居老人家屋顶漏雨，床湿了', where: '金水河村3组', kind: 'OTHER' }, [
    'call',
    'town',
    '',
    0,
    { unit: civilAffairs, task: '先接到安置点住，再看房子' },
  ]),
  event(
    border,
    0,
    { what: '山洪冲断了桥，对岸三个寨子联系不上', where: '南科村老桥', kind: 'NATURAL', level: 'II' },
    ['reportUp', 'reporter', '', 0, { reported: '电话报告州政府总值班室' }],
    ['toPrefecture', 'county', '', 0, { level: 'II', need: '舟桥队和卫星电话' }],
  ),
  event(
    city,
    1,
    { what: '老小区水管爆了，三栋楼停水', where: '北闸街道新民小区', kind: 'OTHER', source: 'HOTLINE' },
    ['call', 'town', '', 1, { unit: office('530602000000', 'HOUSING', '昭阳区住房和城乡建设局'), task: '先关总阀，送水车到小区门口' }],
    ['arrive', 'unit', '', 1],
  ),
  event(
    town,
    24,
    { what: '山体滑坡，两户房子受损，人都出来了', where: '东瓜镇上村5组', kind: 'NATURAL', level: 'IV' },
    [
      'respond',
      'county',
      '',
      24,
      {
        level: 'IV',
        expected: '两天',
        unit: office('532301000000', 'LAND', '楚雄市自然资源局'),
        second: office('532301000000', 'CIVIL_AFFAIRS', '楚雄市民政局'),
        task: '先划警戒线，再转移下方住户',
      },
    ],
    ['reportUp', 'reporter', '', 24, { reported: '9:20 电话报告州政府总值班室' }],
    ['arrive', 'unit', '', 24],
    ['arrive', 'second', '', 24],
    ['finish', 'second', '', 23, { result: '两户7人住进安置点，米、被子都有' }],
    ['finish', 'unit', '', 22, { result: '坡面盖了防水布，装了两个监测点，没有再动' }],
    ['standDown', 'county', '', 22, { final: '电话报告州政府总值班室' }],
    [
      'review',
      'county',
      '',
      15,
      {
        cause: '连下四天雨，坡脚去年开过便道',
        lesson: '网格员巡查及时，人先出来了；转移下方住户慢了一个小时',
        change: '三天雨量过80毫米就先转移，自然资源局牵头，下月底前改好预案',
        above: '书面报州政府办公室',
      },
    ],
  ),
  handover(border, [
    'open',
    'duty',
    '罗小琴',
    0,
    { happened: '夜里接了3个电话，都办了；界碑那边雾大，巡边队晚回来两小时', left: '早上再问一次巡边队有没有人受伤' },
  ]),
  handover(town, ['open', 'duty', '普文英', 2, { happened: '无事' }], ['takeOver', 'duty', '赵国强', 2]),
  handover(
    city,
    ['open', 'duty', '杨卫东', 1, { happened: '新民小区水管爆了，已派住建局', left: '问清几点恢复供水' }],
    ['takeOver', 'duty', '普文英', 1],
  ),
  swap(border, 4, '李建明', '孩子开家长会，我可以替你值周日', ['allow', 'head', '赵国华', 1]),
  swap(town, 2, '普文英', '那天去州里培训，想请赵国强替'),
  swap(city, 3, '赵国强', '母亲住院，想请杨卫东替', ['allow', 'head', '陶副镇长', 1]),
]
