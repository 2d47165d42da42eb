/**
 * Defines each measure (metric) once: its label, what it includes and excludes, and the list of the records behind it. The module that owns
 * the records counts them (`measures` in its index.ts), the overview sums them, and pages drill down with `lists`.
 */
import { listDuties } from '../party-life/duties.ts'
import { listGatherings, segmentKinds } from '../party-life/meetings.ts'
import { listMembers } from '../directory/members.ts'
import type { Operation, QueryIn } from '../operation.ts'
import { searchOrganisations } from '../directory/organisations.ts'

interface Words {
  zh: string
  en: string
}

/** Selects the figure to drill into: an organisation with its subordinates, and a month (`2026-03`) or a day in it. */
export interface Asked {
  organisationId: string
  month: string
  day: string
}

/** An API call that lists the counted records, page by page. */
export interface Records {
  operation: Operation
  params: Record<string, string>
  query: Record<string, unknown>
  /** The figure is the sum of this field over the rows. If absent, each row counts as one. */
  adds?: string
}

export interface Measure {
  /** Whether the measure is a current total or covers a month or a day. */
  span: 'now' | 'month' | 'day'
  words: Words
  /** The unit shown after the number, as in 12 场. */
  unit: Words
  /** The measure's definition, in one sentence. */
  means: Words
  lists: (selection: Asked) => Records
}

/**
 * Builds a measure's `lists` function from an operation that lists the records of an organisation and its subordinates.
 * @param adds see `Records`
 */
const opening =
  <O extends Operation>(operation: O) =>
  (query: (selection: Asked) => QueryIn<O>, adds?: string) =>
  (selection: Asked): Records => ({
    operation,
    params: { organisationId: selection.organisationId },
    query: query(selection) ?? {},
    ...(adds !== undefined && { adds }),
  })

const duties = opening(listDuties)
const gatherings = opening(listGatherings)
const members = opening(listMembers)

type Kind = (typeof segmentKinds)[number]

const dutyUnit = { zh: '项', en: 'duties' }
const gatheringUnit = { zh: '场', en: 'held' }
const personUnit = { zh: '人次', en: 'people' }

const ofKinds = (): Record<`held.${Kind}`, Measure> =>
  Object.fromEntries(
    segmentKinds.map((kind): [string, Measure] => [
      `held.${kind}`,
      {
        span: 'month',
        words: segmentKinds.words[kind],
        unit: gatheringUnit,
        means: {
          zh: '本月召开、已经由另一人确认并且有效的场次。一场里合开几种，各计一次。',
          en: 'Held in the month, confirmed by a second person and valid. A gathering that holds several kinds counts once for each.',
        },
        lists: gatherings(({ month }) => ({ heldIn: month, kind, state: 'ON_RECORD' })),
      },
    ]),
  ) as Record<`held.${Kind}`, Measure>

/** A function call, so that the bundler can drop the measures from pages that do not use them (web/vite.config.ts). */
const declare = <Name extends string>(declared: Record<Name, Measure>) => declared
const namesOf = <Name extends string>(declared: Record<Name, Measure>) => Object.keys(declared) as Name[]

export const measures = declare({
  branches: {
    span: 'now',
    words: { zh: '党支部', en: 'Branches' },
    unit: { zh: '个支部', en: 'branches' },
    means: { zh: '党支部、联合党支部和临时党支部，不含已撤销的。', en: 'Branches, joint and temporary ones; not those dissolved.' },
    lists: ({ organisationId }) => ({ operation: searchOrganisations, params: {}, query: { under: organisationId, kind: 'ANY_BRANCH' } }),
  },
  members: {
    span: 'now',
    words: { zh: '党员', en: 'Members' },
    unit: { zh: '名党员', en: 'members' },
    means: { zh: '组织关系在这里的正式党员和预备党员。', en: 'Full and probationary members whose membership is here.' },
    lists: members(() => ({ stage: 'MEMBER', membership: 'NORMAL' })),
  },
  fullMembers: {
    span: 'now',
    words: { zh: '正式党员', en: 'Full members' },
    unit: { zh: '名正式党员', en: 'full members' },
    means: { zh: '组织关系在这里的正式党员，不含预备党员。', en: 'Full members whose membership is here, without probationary ones.' },
    lists: members(() => ({ stage: 'FULL', membership: 'NORMAL' })),
  },
  floating: {
    span: 'now',
    words: { zh: '流动党员', en: 'Floating members' },
    unit: { zh: '名流动党员', en: 'floating members' },
    means: {
      zh: '登记为外出流动的党员。少于 5 人时不显示，保护个人信息。',
      en: 'Members registered as working away. Fewer than 5 are not shown, to protect people.',
    },
    lists: members(() => ({ mobility: 'FLOW_OUT', membership: 'NORMAL' })),
  },
  gatherings: {
    span: 'month',
    words: { zh: '会议和活动', en: 'Gatherings' },
    unit: gatheringUnit,
    means: {
      zh: '本月召开、已经由另一人确认的会议和活动。一场主题党日里合开党员大会，算一场。',
      en: 'Held in the month and confirmed by a second person. A theme day that includes a general meeting is one gathering.',
    },
    lists: gatherings(({ month }) => ({ heldIn: month, state: 'ON_RECORD' })),
  },
  expected: {
    span: 'month',
    words: { zh: '应到', en: 'Expected' },
    unit: personUnit,
    means: { zh: '本月已确认的会议和活动的应到人次。', en: 'People expected at the confirmed gatherings of the month.' },
    lists: gatherings(({ month }) => ({ heldIn: month, state: 'ON_RECORD' }), 'expected'),
  },
  present: {
    span: 'month',
    words: { zh: '实到', en: 'Present' },
    unit: personUnit,
    means: {
      zh: '本月已确认的会议和活动的实到人次，现场和线上都算。',
      en: 'People present at the confirmed gatherings of the month, on site and online.',
    },
    lists: gatherings(({ month }) => ({ heldIn: month, state: 'ON_RECORD' }), 'present'),
  },
  dutiesMet: {
    span: 'month',
    words: { zh: '已完成', en: 'Met' },
    unit: dutyUnit,
    means: {
      zh: '期限在本月结束、已经完成的应办事项，补录的也算。没有期限的不计。',
      en: 'Duties whose period ends in the month and that are met, also by late entry. Standing ones are not counted.',
    },
    lists: duties(({ month }) => ({ endsIn: month, state: 'DONE', reach: 'below' })),
  },
  dutiesDue: {
    span: 'month',
    words: { zh: '待办', en: 'To do' },
    unit: dutyUnit,
    means: {
      zh: '期限在本月结束、还没有完成也没有逾期的应办事项。没有期限的不计。',
      en: 'Duties whose period ends in the month and that are neither met nor missed yet. Standing ones are not counted.',
    },
    lists: duties(({ month }) => ({ endsIn: month, state: 'OPEN', reach: 'below' })),
  },
  dutiesMissed: {
    span: 'month',
    words: { zh: '逾期', en: 'Missed' },
    unit: dutyUnit,
    means: {
      zh: '期限在本月结束、到期没有完成的应办事项。没有期限的不计。',
      en: 'Duties whose period ended in the month without their being met. Standing ones are not counted.',
    },
    lists: duties(({ month }) => ({ endsIn: month, state: 'MISSED', reach: 'below' })),
  },
  begun: {
    span: 'day',
    words: { zh: '今天召开', en: 'Held today' },
    unit: { zh: '场已召开', en: 'held' },
    means: { zh: '今天开始的会议和活动，含还没确认的。', en: 'Gatherings that began today, also those not confirmed yet.' },
    lists: gatherings(({ day }) => ({ heldIn: day, state: 'BEGUN' })),
  },
  signIns: {
    span: 'day',
    words: { zh: '今天签到', en: 'Sign-ins today' },
    unit: { zh: '人次签到', en: 'sign-ins' },
    means: {
      zh: '今天会议和活动上自己签到和点名到会的人次。',
      en: 'People present at today’s gatherings, by their own sign-in or by roll-call.',
    },
    lists: gatherings(({ day }) => ({ heldIn: day, state: 'BEGUN' }), 'there'),
  },
  ...ofKinds(),
})

export type MeasureName = keyof typeof measures
export const measureNames = namesOf(measures)

/** A measure whose name is also the `view` parameter of its drill-down list. */
type ViewMeasure = Pick<Measure, 'words' | 'means'>

/** Measures for every procedure. `listCases` lists the cases behind them. */
export const caseMeasures = {
  open: {
    words: { zh: '在办', en: 'In hand' },
    means: {
      zh: '还没有办结、还等着人办的办件。已经发布、只等到期的不算。',
      en: 'Cases in which somebody still has to act; not what is published and only waits for its day.',
    },
  },
  late: {
    words: { zh: '超期', en: 'Late' },
    means: {
      zh: '在办的办件中过了期限的，停止计时的不算。',
      en: 'Cases in hand whose time has run out; not those whose clock stands still.',
    },
  },
  opened: {
    words: { zh: '本月受理', en: 'Opened this month' },
    means: { zh: '本月受理的办件，已经办结的也算。', en: 'Cases opened in the month, also those that are closed by now.' },
  },
  closed: {
    words: { zh: '本月办结', en: 'Closed this month' },
    means: { zh: '本月办结的办件，不予办理和撤回的也算。', en: 'Cases that ended in the month, also those refused or withdrawn.' },
  },
} satisfies Record<string, ViewMeasure>

/** Measures of residents' reports. `listReports` lists the reports behind them. */
export const reportMeasures = {
  open: {
    words: { zh: '在办', en: 'In hand' },
    means: {
      zh: '还没有结案的随手拍，等反映人确认的也算。',
      en: 'Reports that have not ended, also those that wait for the reporter’s word.',
    },
  },
  late: {
    words: { zh: '超时', en: 'Late' },
    means: { zh: '轮到单位办理、已经过了时限的随手拍。', en: 'Reports that wait for an office whose time has run out.' },
  },
  received: {
    words: { zh: '本月收到', en: 'Received this month' },
    means: {
      zh: '本月收到的随手拍，重复、撤回和不予受理的也算。',
      en: 'Reports made in the month, also duplicates and those withdrawn or refused.',
    },
  },
  repeated: {
    words: { zh: '本月反复', en: 'Repeats this month' },
    means: {
      zh: '本月收到的随手拍中，同一处、同一类的事不久前办过的。',
      en: 'Reports of the month about something that was fixed at the same place not long before.',
    },
  },
} satisfies Record<string, ViewMeasure>

export type CaseMeasure = keyof typeof caseMeasures
export type ReportMeasure = keyof typeof reportMeasures
export const caseMeasureNames = Object.keys(caseMeasures) as CaseMeasure[]
export const reportMeasureNames = Object.keys(reportMeasures) as ReportMeasure[]

/** Groups of procedures whose figures are summed in one row, in display order. Each unlisted procedure gets its own row after these. */
export const systems: readonly { code: string; words: Words; kinds: readonly string[] }[] = [
  {
    code: 'services',
    words: { zh: '便民服务', en: 'Public services' },
    kinds: ['service', 'life', 'disability-subsidy', 'senior-card', 'mandate', 'home-visit', 'service-complaint'],
  },
  { code: 'stations', words: { zh: '预约和站点检查', en: 'Stations' }, kinds: ['appointment', 'inspection'] },
  { code: 'command', words: { zh: '指挥和值班', en: 'Command, duty' }, kinds: ['event', 'handover', 'shift-swap'] },
  {
    code: 'community',
    words: { zh: '共建和议事', en: 'Co-building' },
    kinds: ['whistle', 'co-building', 'project', 'project-say', 'topic', 'topic-say'],
  },
  { code: 'openness', words: { zh: '资讯和公开', en: 'News, open affairs' }, kinds: ['article', 'disclosure', 'open-question'] },
  {
    code: 'branch',
    words: { zh: '支部事务', en: 'Branch affairs' },
    kinds: ['rectification', 'election', 'room-loan', 'loudspeaker', 'standing', 'admission'],
  },
  { code: 'training', words: { zh: '培训', en: 'Training' }, kinds: ['training-need', 'training-class', 'enrolment'] },
  { code: 'films', words: { zh: '教育片', en: 'Films' }, kinds: ['film'] },
  { code: 'exhibition', words: { zh: '展厅', en: 'Exhibition' }, kinds: ['visit', 'branch-visit'] },
  { code: 'talent', words: { zh: '人才', en: 'Talent' }, kinds: ['talent', 'talent-objection', 'talent-service'] },
  { code: 'figures', words: { zh: '数字纠错', en: 'Wrong figures' }, kinds: ['figure'] },
  { code: 'burden', words: { zh: '减负', en: 'Burden relief' }, kinds: ['info-request', 'info-objection'] },
]
