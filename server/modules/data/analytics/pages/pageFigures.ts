/** The figures that pages show and no subject holds. The first entry whose `name` occurs in a question applies. */
import { requiredKinds } from '#contract/party-life/meetingLabels'
import { residentSystem } from '#contract/portal/measures'
import { incidentSystem } from '#contract/portal/overview'
import type { Permission } from '#contract/roles'
import { stationDefinition } from '#modules/directory/agencies'
import type { LocalizedText } from '#platform'
import { firstDutyDay } from '#rules'
import { lastDayOf, type Months, toMonthNumber } from '../months.ts'
import * as readers from './readers.ts'

export interface PageFigure {
  /** The Chinese label is also offered as a choice, so it must be a question for this figure. */
  label: LocalizedText
  name: RegExp
  /** More words that the reply covers, separated by `|`. */
  words?: string
  /** Below /console. */
  path: string
  needs: Permission
  /** Checks that the page has the figure for these months. Default: no period can be named. */
  covers?: (months: Months, now: number) => boolean
  /** The reader is cheap enough to run for each unit, as 各乡镇 asks. */
  canGroup?: true
  read: readers.Reader
  /** A subject's figure, offered as the first choice if an unclear text has the cue. */
  related?: { cue: RegExp; question: string }
  /** Also says so if the page lists more than the figure counts. */
  definition?: LocalizedText
  /** Replaces the usual sentence where there is no number. */
  hint?: LocalizedText
}

const isOneMonth = ({ from, until }: Months): boolean => from === until
const isThisMonth = ({ from }: Months, now: number): boolean => from === now
const hasDuties = ({ from }: Months, now: number): boolean => from >= toMonthNumber(firstDutyDay(lastDayOf(now)))

const duties = { path: '/o/:scope/duties', needs: 'read:duty', canGroup: true } as const
const monthlyDuties = { ...duties, covers: (months: Months, now: number) => isOneMonth(months) && hasDuties(months, now) }
const governance = { path: '/governance-overview', needs: 'read:governance' } as const
const terms = {
  path: '/elections',
  needs: 'read:overview',
  canGroup: true,
  words: '应|该|待|到期|即将|换届|任期|届满|党组织|党支部|支部',
} as const

const meetingRate = (zh: string, en: string, kinds: readonly string[]): PageFigure => ({
  ...duties,
  label: { zh: `${zh}完成率`, en: `Completion of ${en}` },
  name: new RegExp(`${zh}(?:活动)?的?(?:(?:开展|完成|召开|落实)率|完成情况)`),
  covers: hasDuties,
  read: readers.readMeetingRate(kinds),
  definition: {
    zh: '含补录和未到期的事项，按季、按年的事项取所在季度、年度。',
    en: 'Includes late entries, duties not yet due, and those of the surrounding quarter or year.',
  },
})

export const pageFigures: readonly PageFigure[] = [
  meetingRate('主题党日', 'theme days', ['THEME_DAY']),
  meetingRate('三会一课', 'the three meetings and one lecture', requiredKinds),
  meetingRate('党员大会', 'general meetings', ['GENERAL_MEETING']),
  meetingRate('支委会', 'committee meetings', ['COMMITTEE_MEETING']),
  meetingRate('党小组会', 'group meetings', ['GROUP_MEETING']),
  meetingRate('党课', 'lectures', ['PARTY_LECTURE']),
  meetingRate('组织生活会', 'organisational life meetings', ['ORG_LIFE_MEETING']),
  {
    ...monthlyDuties,
    label: { zh: '应办事项完成率', en: 'Completion of duties' },
    name: /(?:应办事项|组织生活|任务)的?完成率/,
    read: readers.readDutyRate,
  },
  {
    ...monthlyDuties,
    label: { zh: '逾期应办事项数', en: 'Overdue duties' },
    name: /逾期(?=.*(?:事项|任务|组织生活))|(?<=(?:事项|任务|组织生活).*)逾期/,
    words: '应办|事项|任务|组织生活|未完成|项',
    read: readers.readOverdueDuties,
  },
  {
    ...governance,
    label: { zh: '随手拍在办和超时数', en: 'Open and overdue issue reports' },
    name: /随手拍(?=.*(?:[超逾][期时]|在办|[没未](?:处理|办结)))|(?<=[超逾][期时]的?)随手拍/,
    words: '在办|和|超时|超期|逾期|没处理|未处理|没办结|未办结|完|件|条',
    read: readers.readOpenReports,
  },
  {
    ...governance,
    label: { zh: '便民服务超期办件数', en: 'Overdue service cases' },
    name: /[超逾][期时](?=.*件)|(?<=件.*)[超逾][期时]/,
    words: '便民服务|办件|未办结|件',
    path: '/services-overview',
    read: readers.readCases(residentSystem, ['late', 'open']),
  },
  {
    label: { zh: '好评率和差评数', en: 'Service ratings' },
    name: /好?差评率?|好评率?|(?:群众|办事|服务|办件)满意[度率]/,
    words: '便民|政务|服务|群众|办事|办件|差评|好评率|和|条|件',
    path: '/ratings',
    needs: 'handle:case',
    covers: isOneMonth,
    read: readers.readRatings,
    hint: {
      zh: '由政府部门和便民服务机构在“好差评与便民成效”中查看。',
      en: 'Government and service offices see this on their ratings page.',
    },
  },
  {
    ...governance,
    label: { zh: '值班事件数', en: 'Incidents' },
    name: /(?:突发|应急|值班)事件|(?<!随手拍.*)事件/,
    words: '发生|在办|办结|起|件',
    covers: isThisMonth,
    read: readers.readCases(incidentSystem),
  },
  {
    ...governance,
    label: { zh: '微心愿数', en: 'Small wishes' },
    name: /微心愿/,
    words: '在办|未办结|受理|办结|完成|实现|条|件',
    covers: isThisMonth,
    read: readers.readCases('wish'),
  },
  {
    ...governance,
    label: { zh: '服务站点数', en: 'Service stations' },
    name: /(?:[便为]民)?服务站点?/,
    path: '/screen',
    canGroup: true,
    read: readers.readStations,
    definition: stationDefinition,
  },
  {
    ...terms,
    label: { zh: '应换届党支部数', en: 'Branches due for election' },
    name: /(?:[应该待]换届|届满|到期换届)(?=.*支部)|(?<=支部.*)(?:[应该待]换届|届满)/,
    read: readers.readTerms('BRANCH'),
    definition: { zh: '不含联合党支部。', en: 'Without joint branches.' },
  },
  { ...terms, label: { zh: '应换届党组织数', en: 'Organisations due for election' }, name: /[应该待]换届|届满/, read: readers.readTerms() },
  {
    label: { zh: '党小组数', en: 'Party groups' },
    name: /党小组(?!长|.*会)/,
    path: '/o/:scope/organisations?kind=GROUP',
    needs: 'read:overview',
    canGroup: true,
    read: readers.readGroups,
  },
  {
    label: { zh: '学时未达标人数', en: 'Members short of study hours' },
    name: /学时还?(?:[未不没]达标|不够|不足)|[未没]完成学时/,
    words: '今年|党员|人|名',
    path: '/o/:scope/study?view=ledger',
    needs: 'read:ledger',
    read: readers.readMissingHours,
    hint: {
      zh: '个人学时仅所在支部可查，上级可查询“人均学时”。',
      en: 'Only a branch sees its members’ hours. Superiors can ask for the average.',
    },
  },
  {
    label: { zh: '人才数', en: 'Talent' },
    name: /人才库?/,
    words: '在库|入库|人|名|位',
    path: '/talent-overview',
    needs: 'read:overview',
    read: readers.readTalents,
  },
  {
    label: { zh: '失联党员数', en: 'Members out of contact' },
    name: /失联(?=.*(?:党员|人数))|(?<=党员.*)失联/,
    words: '党员|中|人|名',
    path: '/o/:scope/members',
    needs: 'read:member',
    canGroup: true,
    read: readers.readOutOfContact,
    definition: {
      zh: '名册中登记为失去联系的党员，含已停止党籍的。页面列出全部党员，不限于失联党员。',
      en: 'Members marked so in the roster, including suspended ones. The page lists all members.',
    },
  },
  {
    label: { zh: '培训班数', en: 'Training classes' },
    name: /培训班/,
    words: '党员|办|开办|期|次|场',
    path: '/training',
    needs: 'follow:study',
    covers: () => true,
    read: readers.readClasses,
    definition: {
      zh: '本级及下级举办、开班日期在期内的培训班，不含已取消的。页面还会列出其他单位的和已取消的培训班，可能多于此数。',
      en: 'Own and subordinate classes that start in the period, without cancelled ones. The page also lists cancelled classes and those of other units.',
    },
  },
  {
    label: { zh: '流入党员数', en: 'Members hosted here' },
    name: /(?:流入|外来)(?!地)(?=.*党员)|(?<=党员)流入(?!地)/,
    words: '外地|流动|党员|人|名',
    path: '/o/:scope/floating?side=IN',
    needs: 'read:floating',
    read: readers.readHostedMembers,
    related: { cue: /流出|外出/, question: '流动党员数' },
    definition: { zh: '流入名册中尚未结束流动的党员。', en: 'Inbound members whose registration is still open.' },
  },
  {
    label: { zh: '在途组织关系转接数', en: 'Pending transfers' },
    name: /转接/,
    words: '党员|组织关系|在途|正在|在办|中|未办结|滞留|人|件',
    path: '/o/:scope/transfers',
    needs: 'change:organisation',
    read: readers.readTransfers,
    related: { cue: /[年月季已了]|以来|(?<![未没])(?:办[结完]|完成)/, question: '转入和转出党员数' },
    definition: { zh: '不含已办结的，已办结的请查询“转入和转出党员数”。', en: 'Without completed transfers.' },
    hint: {
      zh: '在途转接的汇总数由党委查看，支部可查询“转入和转出党员数”。',
      en: 'Committees see the total of pending transfers. A branch can ask how many members moved in or out.',
    },
  },
]
