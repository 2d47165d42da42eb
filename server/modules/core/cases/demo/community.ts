/** Demo whistles, projects and a topic for 彝人古镇社区 and its three co-building units. Some are pending for the demo users. */
import { agencyId } from '#modules/directory/agencies'
import { demoId } from '#modules/directory/organisations'
import { addDays } from '#rules'
import { demoRegisterChoice, type DemoCase, demoCaseId } from './demoCase.ts'

const choice = (id: string, name: string) => ({ entryId: id, name, organisationId: id })
const at = demoId('village', '532301102006')
const estate = choice(demoId('branch', '532301102006', '5'), '彝人古镇物业党支部')
const roads = choice(demoId('highways', '532301000000'), '楚雄公路分局党支部')
const market = choice(agencyId('532301000000', 'MARKET'), '楚雄市市场监督管理局')
const organiser = '普秀兰'
const parking = '东区门口电动车总是堵住消防通道'

const communityCase = (procedure: string, ...steps: DemoCase['steps']): DemoCase => ({ procedure, at, steps })

function agreement({ organisationId, name }: typeof estate, head: string, terms: string): DemoCase {
  const answers = { contact: `${name} ${head}`, community: choice(at, '彝人古镇社区党委'), terms }
  return {
    procedure: 'co-building',
    at: organisationId,
    steps: [
      ['open', 'unit', head, 62, (today) => ({ ...answers, until: addDays(today, 668) })],
      ['agree', 'community', organiser, 60],
    ],
  }
}

const need = (what: string, inDays: number) => (today: string) => ({ what, kind: 'REPAIR', time: 'WEEKEND', day: addDays(today, inDays) })

export const communityCases: readonly DemoCase[] = [
  agreement(estate, '鲁永康', '物业出水电工和保洁；社区每月约业主和物业坐一次'),
  agreement(roads, '何志坚', '分局帮着修补背街小巷；社区的活动室借给分局用'),
  agreement(market, '段晓梅', '每季度给商户讲一次食品安全；社区通知商户、安排场地'),
  communityCase(
    'whistle',
    ['open', 'caller', organiser, 20, { what: '北区路口的井盖塌了', kind: 'EMERGENCY', unit: roads }],
    ['acknowledge', 'unit', '何志坚', 20],
    ['arrive', 'unit', '何志坚', 20],
    ['finish', 'unit', '何志坚', 20, { result: '先围起来，换了新井盖' }],
    ['rate', 'caller', organiser, 19, { solved: 'YES', remark: '来得快，没有人摔着' }],
  ),
  communityCase(
    'whistle',
    ['open', 'caller', organiser, 0, { what: '西区烧烤店的油烟直排到楼上', kind: 'EVERYDAY', unit: market }],
    ['refuse', 'unit', '段晓梅', 0, { reason: '证照齐全，油烟该请城市管理局来查' }],
  ),
  communityCase('project', ['open', 'community', organiser, 1, need('西区三个楼道的灯不亮', 12)]),
  communityCase(
    'project',
    ['open', 'community', organiser, 25, need('老年活动室门口修一条坡道', -5)],
    ['ask', 'community', organiser, 24, { resource: demoRegisterChoice('resources', roads.organisationId, 1, '养护班和小型机具') }],
    ['claim', 'unit', '何志坚', 22, (today) => ({ plan: '公路分局养护班用两个周末修好', dueOn: addDays(today, -1), budget: 300_000 })],
    ['finish', 'unit', '何志坚', 2, { result: '修了6米坡道，两边装了扶手', spent: 276_000, hours: 48 }],
  ),
  communityCase('topic', ['open', 'community', organiser, 4, { what: parking, why: '两个月清理了四次，过几天又停满了' }]),
  communityCase(
    'topic-say',
    [
      'open',
      'resident',
      '',
      3,
      { about: { ...choice(at, parking), entryId: demoCaseId('topic', at) }, view: '车棚里充不了电，大家才停在门口' },
    ],
    ['answer', 'community', '', 2, { answer: '已请物业去看线路，议事会上一起商量', hurts: false }],
  ),
]
