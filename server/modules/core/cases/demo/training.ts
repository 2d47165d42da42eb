/** Demo training (培训) in three counties: training needs, upcoming classes, one finished class, and enrolments. */
import { demoId } from '#modules/directory/organisations'
import type { Member } from '#procedures'
import { addDays } from '#rules'
import { demoRegisterChoice, type DemoCase, demoCaseId } from './demoCase.ts'

const committee = (area: string) => demoId('committee', area)
const border = { town: committee('532530102000'), holder: '周丽萍', writer: '白云芬', branch: demoId('branch', '隔界村') }
const home = { town: committee('530602104000'), holder: '刘德芳', branch: demoId('branch', '530602104206', '1') }
const city = { county: committee('532301000000'), holder: '起云', branch: demoId('branch', '532301102006', '1') }

interface ClassContent {
  subject: string
  /** Days from today. */
  first: number
  last: number
  hours: number
  room: ReturnType<typeof demoRegisterChoice>
  teacher?: ReturnType<typeof demoRegisterChoice>
  notes?: string
}

const daysOf = (today: string, { first, last, hours, room }: ClassContent) => ({
  firstDay: addDays(today, first),
  lastDay: addDays(today, last),
  room,
  hours,
})

const trainingClass = (at: string, holder: string, daysAgo: number, content: ClassContent): DemoCase => {
  const { subject, teacher, notes } = content
  const answers = { subject, whom: '支部书记和委员', places: 30, ...(teacher && { teacher }), ...(notes !== undefined && { notes }) }
  const opening = ['open', 'holder', holder, daysAgo, (today: string) => ({ ...answers, ...daysOf(today, content) })] as const
  return {
    procedure: 'training-class',
    at,
    steps: [opening, ...(content.last < 0 ? [['end', 'machine', '', -content.last - 1] as const] : [])],
  }
}

const school = (organisationId: string, n: number) => demoRegisterChoice('rooms', organisationId, n, '党校教室')
const cardamom: ClassContent = {
  subject: '林下草果种植和合作社记账',
  first: 9,
  last: 10,
  hours: 16,
  room: school(border.town, 0),
  teacher: demoRegisterChoice('teachers', committee('532530000000'), 1, '罗美花'),
  notes: '第一天下午下地，穿雨靴。中午管饭。',
}
const meetings: ClassContent = { subject: '党支部怎么开好会', first: -3, last: -3, hours: 8, room: school(border.town, 0) }

const lecture: ClassContent = {
  subject: '给外出务工党员讲党课',
  first: 14,
  last: 14,
  hours: 8,
  room: school(committee('530602000000'), 5),
  teacher: demoRegisterChoice('teachers', committee('530602000000'), 6, '赵学勤'),
}
const secretaries: ClassContent = {
  subject: '社区党支部书记轮训班',
  first: 7,
  last: 9,
  hours: 24,
  room: school(city.county, 4),
  teacher: demoRegisterChoice('teachers', city.county, 3, '李桂仙'),
}

/**
 * Builds an enrolment.
 * @param who a name on the branch's roster; defaults to the first member
 */
const enrolment = (
  who: string | undefined,
  content: ClassContent,
  steps: DemoCase['steps'],
  { town, branch, writer }: Record<'town' | 'branch' | 'writer', string> = border,
): DemoCase => {
  const chosen = { entryId: demoCaseId('training-class', town, content === meetings ? 1 : 0), name: content.subject, organisationId: town }
  const among = (members: readonly Member[]) => {
    const { memberId, name } = members.find((each) => who === undefined || each.name === who) ?? {}
    return { memberId, name }
  }
  const [[, , , daysAgo] = ['', '', '', 1]] = steps
  return {
    procedure: 'enrolment',
    at: branch,
    steps: [
      ['open', 'unit', writer, daysAgo + 1, (_today, members) => ({ class: chosen, member: among(members) })],
      ['tell', 'machine', '', daysAgo + 1, (today) => daysOf(today, content)],
      ...steps,
    ],
  }
}
const placeStep = ['place', 'holder', border.holder, 5] as const
const endStep = ['end', 'machine', '', 2] as const

const need = (at: string, writer: string, daysAgo: number, subject: string, people: number, ...steps: DemoCase['steps']): DemoCase => ({
  procedure: 'training-need',
  at,
  steps: [['open', 'unit', writer, daysAgo, { subject, people }], ...steps],
})

export const trainingCases: readonly DemoCase[] = [
  trainingClass(border.town, border.holder, 6, cardamom),
  trainingClass(border.town, border.holder, 20, meetings),
  trainingClass(home.town, home.holder, 2, lecture),
  trainingClass(city.county, city.holder, 3, secretaries),
  enrolment('盘文亮', cardamom, [placeStep]),
  enrolment('刀玉香', cardamom, []),
  enrolment('马三妹', cardamom, []),
  enrolment('盘文亮', meetings, [placeStep, endStep, ['attended', 'holder', border.holder, 1]]),
  enrolment('李阿普', meetings, [placeStep, endStep, ['attended', 'holder', border.holder, 1]]),
  enrolment('白云芬', meetings, [placeStep, endStep]),
  enrolment(undefined, lecture, [], { ...home, writer: '陈国安' }),
  enrolment(undefined, secretaries, [['place', 'holder', city.holder, 1]], { ...city, town: city.county, writer: '杨秀兰' }),
  need(border.branch, '白云芬', 9, '草果病虫害怎么防', 8, [
    'offer',
    'superior',
    border.holder,
    5,
    { class: { entryId: demoCaseId('training-class', border.town, 0), name: cardamom.subject, organisationId: border.town } },
  ]),
  need(border.branch, '李阿普', 2, '用手机给老人办补贴', 6),
  need(home.branch, '陈国安', 3, '在外地打工怎么参加组织生活', 12),
  need(city.branch, '杨秀兰', 4, '小区矛盾怎么调解', 10),
]
