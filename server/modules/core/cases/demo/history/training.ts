/** Demo history of training classes and visits to exhibition halls. */
import { rosterOf } from '#modules/directory/members'
import { listNodes } from '#modules/directory/organisations'
import { demoPersonName } from '#modules/directory/registers'
import type { Context, Node } from '#platform'
import type { Member } from '#procedures'
import { addDays, dayOf } from '#rules'
import { demoCaseId, demoRegisterChoice } from '../demoCase.ts'
import { type CaseScript, cycle, toWeekday } from './script.ts'

const subjects = [
  '党支部书记能力提升培训班',
  '党务干部业务培训班',
  '党员基本培训示范班',
  '党建引领基层治理专题培训班',
  '党纪学习教育专题培训班',
  '应急救护技能培训班',
  '党员数字技能培训班',
]

/** The i-th class of the n-th committee, newest first. The first is still to come. Each is announced three weeks ahead. */
function describeClass(at: Node, n: number, i: number, today: string) {
  const on = toWeekday(addDays(today, -cycle([1 + (n % 12), 35 + n * 5, 160 + n * 8], i)))
  const day = addDays(on, 21)
  return {
    on,
    choice: { entryId: demoCaseId('training-class', at.id, 100 + i), name: cycle(subjects, n + i * 2), organisationId: at.id },
    schedule: { firstDay: day, lastDay: day, hours: 8, room: demoRegisterChoice('rooms', at.id, 100, '多功能会议室') },
  }
}

export const classScripts = (at: Node, n: number, today: string): CaseScript[] =>
  [0, 1, 2].map((i) => {
    const { on, choice, schedule } = describeClass(at, n, i, today)
    const answers = { ...schedule, subject: choice.name, whom: '基层党组织书记、委员和党员骨干', places: 30 + (n % 3) * 5 }
    return { id: choice.entryId, procedure: 'training-class', at, on, answers, steps: [] }
  })

const pastEnrolments = (at: Node, members: readonly Member[], { on, choice, schedule }: ReturnType<typeof describeClass>): CaseScript[] =>
  members.map((member) => ({
    procedure: 'enrolment',
    at,
    on,
    answers: { class: choice, member },
    steps: [
      ['tell', 0, schedule],
      ['place', 1],
      ['end', 22],
      ['attended', 23],
    ],
  }))

/** Fills the two finished classes of `classScripts` with members of the holder's branches, other than the demo users' own. */
export async function learnerScripts(ctx: Context, holder: Node, n: number, ownBranches: readonly Node[]): Promise<CaseScript[]> {
  const branches = (await listNodes(ctx, holder.path, ['BRANCH'])).filter(({ id }) => !ownBranches.some((own) => own.id === id))
  const scripts: CaseScript[] = []
  for (const branch of branches) {
    if (scripts.length >= 24 + (n % 3) * 8) break
    const members = (await rosterOf(ctx, branch)).slice(0, 4).map(({ memberId, name }) => ({ memberId, name }))
    scripts.push(...[1, 2].flatMap((i) => pastEnrolments(branch, members, describeClass(holder, n, i, dayOf(ctx.now)))))
  }
  return scripts
}

function visit(host: Node, who: string, heads: number, on: string): CaseScript {
  const hall = demoRegisterChoice('halls', host.id, 100, `${host.name}党建展厅`)
  return {
    procedure: 'visit',
    at: host,
    on,
    answers: { who, hall, day: addDays(on, 14), half: 'MORNING', heads, language: 'zh', ramp: false, contact: demoPersonName(heads) },
    steps: [
      ['book', 1, { guide: demoPersonName(heads + 41), meet: '展厅正门' }],
      ['guided', 14, { came: heads - (heads % 3) }],
    ],
  }
}

const visitors = ['青年干部培训班学员', '入党积极分子培训班', '离退休党员代表', '驻村工作队', '中学思政课教师']

export const visitScripts = (at: Node, n: number, today: string): CaseScript[] =>
  [2 + n * 2, 50 + n * 13].map((daysAgo, i) => visit(at, cycle(visitors, n + i), 18 + (daysAgo % 27), toWeekday(addDays(today, -daysAgo))))

/** A branch's training need, enrolments and visit. @param n the number with which `classScripts` was called for the holder */
export function branchTrainingScripts(at: Node, members: readonly Member[], holder: Node, n: number, today: string): CaseScript[] {
  const upcoming = describeClass(holder, n, 0, today)
  return [
    {
      procedure: 'training-need',
      at,
      on: upcoming.on,
      answers: { subject: upcoming.choice.name.replace('班', ''), people: 3 + n },
      steps: [['offer', 1, { class: upcoming.choice }]],
    },
    ...[1, 2].flatMap((i) => pastEnrolments(at, members, describeClass(holder, n, i, today))),
    { ...visit(holder, at.name, 9 + n, toWeekday(addDays(today, -3 - n))), procedure: 'branch-visit', at },
  ]
}
