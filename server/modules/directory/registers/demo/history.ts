/** Fills every register except the shifts at the demo users' workplaces. Entries are numbered from 100, after those of `seed.ts`. */
import { demoId } from '#modules/directory/organisations'
import type { Context, Node, Services } from '#platform'
import type { Answers } from '#procedures'
import { addDemoEntries } from './seed.ts'
import { demoPersonName, listDemoWorkplaces } from './workplaces.ts'

type Entries = (place: Node, n: number) => Answers[]

const rooms: Entries = ({ name }, n) => [
  {
    name: '多功能会议室',
    address: `${name}办公区`,
    seats: 60 + (n % 5) * 10,
    has: ['SCREEN', 'SOUND', 'VIDEO'],
    hours: '工作日 8:30—17:30',
  },
]

const equipment: Entries = (_, n) => [
  { name: '视频会议终端', kind: 'VIDEO', where: '多功能会议室', works: 'YES', serial: `SP-${1200 + n}` },
  { name: '打印复印一体机', kind: 'PRINTER', where: '办公室', works: n % 9 === 4 ? 'REPAIR' : 'YES', serial: `DY-${3400 + n}` },
]

const stock: Entries = ({ name }, n) =>
  name.includes('应急')
    ? [
        { name: '救灾帐篷', amount: 80 + n * 10, least: 50, unit: '顶' },
        { name: '棉被', amount: 600 + n * 40, least: 300, unit: '床' },
        { name: '移动发电机', amount: 6 + n, least: 4, unit: '台' },
      ]
    : [
        { name: '办事指南折页', amount: 200 + n * 15, least: 50, unit: '份' },
        { name: '档案盒', amount: 30 + n * 2, least: 10, unit: '个' },
      ]

const resources: Entries = () => [{ name: '党员志愿服务队', kind: 'CARE', times: ['WORKDAY', 'WEEKEND'] }]

const teachers: Entries = ({ name }, n) => [
  { name: demoPersonName(n + 300), kind: 'LEADER', unit: name, teaches: '党支部标准化规范化建设', languages: ['zh'] },
  { name: demoPersonName(n + 351), kind: 'EXAMPLE', unit: name, teaches: '新时代群众工作方法', languages: ['zh'] },
]

const experts: Entries = ({ name }, n) => [
  { name: demoPersonName(n + 400), unit: `${name}党建指导员`, field: n % 2 === 0 ? ['PARTY'] : ['PARTY', 'GOVERNANCE'], avoids: name },
]

const halls: Entries = ({ name }) => [
  { name: `${name}党建展厅`, address: '党群服务中心一楼', hours: '每日 9:00—17:00', heads: 50, languages: ['zh'], ramp: true },
]

const exhibits: Entries = ({ name }) => [
  { name: `${name}组织沿革图`, place: '组织建设展区', text: '以时间为序，展示党组织成立以来的机构沿革和党员队伍发展情况。' },
]

export async function seedHistory(ctx: Context, services: Pick<Services, 'forget'>): Promise<void> {
  const { committees, branches, agencies, prefectures } = await listDemoWorkplaces(ctx)
  const [offices, party] = [
    [...agencies, ...committees, ...branches],
    [...committees, ...prefectures],
  ]
  const plan: [register: string, places: Node[], entries: Entries][] = [
    ['rooms', [...offices, ...prefectures], rooms],
    ['equipment', offices, equipment],
    ['resources', offices, resources],
    ['stock', agencies, stock],
    ['teachers', [...party, ...branches], teachers],
    ['experts', [...party, ...branches], experts],
    ['halls', party, halls],
    ['exhibits', [...committees, ...branches], exhibits],
  ]
  for (const [code, places, entries] of plan) {
    const rows = places.flatMap((place, n) =>
      entries(place, n).map((answers, i) => ({
        id: demoId('entry', code, place.id, `${100 + i}`),
        place,
        answers,
        until: null,
      })),
    )
    await addDemoEntries(ctx, services, code, rows)
  }
}
