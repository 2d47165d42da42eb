/** Lists a rule's editable parameters with display labels. Other parameters define the rule itself and cannot be overridden. */
import { isPeriodUnit, periodUnitLabel } from './periods.ts'
import type { Params, LocalizedText } from './rule.ts'

const parameterLabels: Readonly<Record<string, readonly [zh: string, en: string]>> = {
  min: ['至少', 'at least'],
  max: ['至多', 'at most'],
  hardMax: ['最多不得超过', 'never more than'],
  per: ['每', 'each'],
  morning: ['上午', 'morning'],
  afternoon: ['下午', 'afternoon'],
  opens: ['几点上班', 'opens at'],
  lasts: ['几个小时', 'for hours'],
  sort: ['派单', 'to assign'],
  workingHours: ['几个工作小时', 'working hours'],
  drawnPercent: ['抽查百分之几', 'per cent checked'],
  repeatDays: ['几天内算反复', 'repeated within days'],
  repeatMetres: ['几米内算同一处', 'the same place within metres'],
  topicFrom: ['第几次起交社区议事', 'a topic from the so-manieth time'],
  maxUnits: ['最多覆盖几个单位', 'units at most'],
  whenFullMembersLessThan: ['正式党员少于几人时', 'when full members are fewer than'],
  minMonths: ['至少几个月', 'months at least'],
  secretary: ['书记人数', 'secretaries'],
  deputyMax: ['副书记最多几人', 'deputies at most'],
  years: ['几年', 'years'],
  maxYears: ['最多几年', 'years at most'],
  months: ['几个月', 'months'],
  monthsBefore: ['提前几个月', 'months before'],
  monthsBack: ['往回几个月', 'months back'],
  underMonths: ['不满几个月', 'under so many months'],
  localWaitMonths: ['等待几个月', 'months to wait'],
  days: ['几天', 'days'],
  maxDays: ['最多几天', 'days at most'],
  withinDays: ['几天之内', 'within days'],
  daysBefore: ['提前几天', 'days before'],
  daysAfter: ['之后几天', 'days after'],
  inCity: ['市内（天）', 'within the city (days)'],
  outCity: ['市外（天）', 'beyond the city (days)'],
  MONTH: ['按月的（天）', 'of a month (days)'],
  QUARTER: ['按季度的（天）', 'of a quarter (days)'],
  YEAR: ['按年的（天）', 'of a year (days)'],
  minRatio: ['至少占几分之几', 'share at least'],
  minExtra: ['至少多几名', 'more at least'],
  winnerBase: ['按哪个人数算', 'counted by'],
  test: ['要求', 'test'],
  pass: ['通过的要求', 'to pass'],
  excellent: ['“优秀”的限额', 'limit of “excellent”'],
  committeeSecretaryPerYear: ['党委书记每年讲几次', 'by the committee secretary each year'],
  quarter: ['一般在第几季度', 'usually in quarter'],
  hours: ['学时', 'hours'],
  concentrated: ['集中培训几次', 'trainings'],
  minutes: ['几分钟', 'minutes'],
  cycleYears: ['几年一轮', 'years a round'],
  course: ['课程', 'courses'],
  film: ['电视片', 'films'],
  case: ['案例', 'cases'],
  org: ['党组织几项', 'of organisations'],
  member: ['党员几项', 'of members'],
  yuan: ['几元', 'yuan'],
  fen: ['四舍五入到几分', 'rounded to so many fen'],
  atOnce: ['连当月一次最多交几个月', 'months at once, with the present one'],
  publish: ['公布几次', 'published times'],
  waysAtLeast: ['至少几种方式', 'ways at least'],
  extend: ['可延长几天', 'extension (days)'],
  basic: ['基本目录（位）', 'basic (digits)'],
  impl: ['实施清单（位）', 'implementation (digits)'],
  handle: ['办理项（位）', 'handling (digits)'],
  categories: ['几类', 'categories'],
  items: ['几项', 'items'],
  stations: ['几个站', 'stations'],
  levels: ['几级', 'levels'],
  contactWd: ['几个工作日内联系', 'contact within working days'],
  fixWdDefault: ['几个工作日内整改', 'put right within working days'],
  rate: ['评价', 'to rate'],
  fix: ['整改', 'to put right'],
  tripFare: ['到县城往返车费', 'fare to the county town and back'],
  tripTime: ['一趟的误工', 'time lost on a trip'],
  callbackRate: ['回访率', 'share called back'],
  workingDays: ['几个工作日', 'working days'],
  returnHours: ['几小时内退回', 'returned within hours'],
  accept: ['受理', 'to accept'],
  come: ['上门', 'to come to the house'],
  correct: ['补正', 'to correct'],
  plan: ['安排核查', 'to arrange the visit'],
  visit: ['核查', 'to visit'],
  verify: ['核实', 'to verify'],
  announce: ['宣布', 'to announce'],
  mend: ['限期改正', 'to mend'],
  meet: ['开会', 'to meet'],
  answer: ['答复', 'to answer'],
  check: ['审核', 'to check'],
  shown: ['留在手机上', 'to stay published'],
  remake: ['重做', 'to make again'],
  enrol: ['报名', 'to enrol'],
  place: ['安排名额', 'to give places'],
  record: ['登记', 'to record who was there'],
  object: ['提出有误', 'to object'],
  reply: ['回复', 'to reply'],
  remark: ['留言', 'to leave a remark'],
  opine: ['审核', 'to judge'],
  agree: ['同意', 'to agree'],
  appeal: ['请上级裁定', 'to ask the next level'],
  longest: ['最长', 'at the longest'],
  decide: ['决定', 'to decide'],
  pay: ['发放', 'to pay'],
  call: ['派人', 'to call'],
  arrive: ['到场', 'to arrive'],
  settle: ['处置', 'to deal with it'],
  reportUp: ['向上级报告', 'to report upwards'],
  instruct: ['阅批', 'to take note'],
  lookBack: ['复盘', 'to look back'],
  discuss: ['商量', 'to discuss'],
  recommend: ['推荐', 'to recommend'],
  judge: ['评审', 'to judge'],
  notice: ['公示', 'public notice'],
  yearly: ['跟踪间隔', 'between reports'],
  report: ['年度跟踪', 'to report'],
  full: ['一般支持期', 'usual term'],
  short: ['较短的支持期', 'shorter term'],
  takeOver: ['接班', 'to take over'],
  promised: ['承诺办结', 'promised'],
  latest: ['最迟办结', 'at the latest'],
  deliver: ['送达', 'to deliver'],
  supply: ['容缺补交', 'to bring what was promised'],
  link: ['特殊环节最长', 'a special link at the longest'],
  untrue: ['承诺不实后不适用', 'no promise after an untrue one'],
  paid: ['给付过的再批须说明', 'a second payment needs a reason'],
  former: ['旧版表格还能用', 'a former form still counts'],
  window: ['窗口办结', 'at the counter'],
  objectionWd: ['异议几个工作日', 'objection (working days)'],
  review: ['复查几天', 'review (days)'],
  recheck: ['复核几天', 'second review (days)'],
  arriveMinutes: ['几分钟到场', 'on the spot within minutes'],
  minPanel: ['评委至少几人', 'panel at least'],
  dropHigh: ['去掉几个最高分', 'highest left out'],
  dropLow: ['去掉几个最低分', 'lowest left out'],
  sigmas: ['几个标准差', 'standard deviations'],
  apart: ['至少相差几分', 'marks apart at least'],
  classes: ['几类', 'classes'],
  approvedMax: ['经同意至多', 'at most with consent'],
  probationYears: ['试用几年', 'years on trial'],
  elderMinDp: ['长辈版正文（dp）', 'elder mode text (dp)'],
  maxDpAtLeast: ['最大字号至少（dp）', 'largest text at least (dp)'],
  targetElder: ['长辈版触达（dp）', 'elder mode targets (dp)'],
  targetNormal: ['普通触达（dp）', 'targets (dp)'],
  contrast: ['对比度', 'contrast'],
  contrastLarge: ['大字对比度', 'contrast of large text'],
  lineSpacing: ['行距', 'line spacing'],
  seats: ['委员', 'seats'],
  localDefaults: ['当地一般', 'usual here'],
  except: ['例外', 'except'],
  shortestMinutes: ['最短时长（分钟）', 'shortest (minutes)'],
  longestHours: ['最长时长（小时）', 'longest (hours)'],
  usualMinutes: ['一般时长（分钟）', 'usual length (minutes)'],
  nightFromHour: ['夜间起始（时）', 'night starts (hour)'],
  nightUntilHour: ['夜间结束（时）', 'night ends (hour)'],
  planDifferenceHours: ['与计划相差（小时）', 'difference from the plan (hours)'],
  alikePercent: ['记录相似度（%）', 'similarity of minutes (%)'],
  shortestText: ['最少字数', 'fewest characters'],
  earlierRecords: ['比对记录数', 'earlier records compared'],
  fewPercent: ['到会率下限（%）', 'low attendance (%)'],
  countFrom: ['计票最少票数', 'fewest ballots to count'],
  showFrom: ['显示最少票数', 'fewest ballots to show'],
  noticeDays: ['提前通知（天）', 'notice (days)'],
  minutesEach: ['每项时长（分钟）', 'each item (minutes)'],
  weekday: ['星期', 'day of the week'],
  costs: ['避让权重：', 'weight to avoid'],
  holiday: ['节假日', 'a holiday'],
  localHoliday: ['地方假日', 'a local holiday'],
  samePeople: ['人员冲突', 'the same people'],
  noNotice: ['通知不及', 'short notice'],
  makeUp: ['调休上班日', 'a make-up working day'],
  market: ['街天', 'a market day'],
  awayFromUsual: ['偏离固定党日', 'distance from the usual day'],
  keepDays: ['保存（天）', 'kept (days)'],
  sameTimeMinutes: ['视为同时（分钟）', 'counts as simultaneous (minutes)'],
  listDays: ['名单有效（天）', 'list is current (days)'],
  reissues: ['自助补发次数', 'self-service reissues'],
  away: ['断网补送', 'offline delivery'],
}

export interface Parameter {
  /** Dotted path within the rule's parameters, such as `seats.min`. */
  path: string
  name: LocalizedText
  value: number | string
  /** The allowed values. If absent, any positive number is allowed. */
  choices?: readonly string[]
}

/** A key without a label, such as 创新团队, is displayed unchanged. */
const labelOf = (key: string): LocalizedText => {
  const [zh, en] = parameterLabels[key] ?? [key, key]
  return { zh, en }
}

/** Lists the parameters that an area can override: numbers, period lengths, and values with listed options. */
export function parametersOf(params: Params, parentPath = '', parentName?: LocalizedText): Parameter[] {
  return Object.entries(params).flatMap(([key, value]): Parameter[] => {
    const path = parentPath === '' ? key : `${parentPath}.${key}`
    const own = labelOf(key)
    const name = parentName === undefined ? own : { zh: `${parentName.zh}${own.zh}`, en: `${parentName.en}, ${own.en}` }
    if (typeof value === 'number') return [{ path, name, value }]
    if (isPeriodUnit(value)) return [{ path, name, value, choices: ['MONTH', 'QUARTER', 'YEAR'] }]
    const { options } = params
    if (typeof value === 'string' && Array.isArray(options) && options.includes(value)) {
      return [{ path, name, value, choices: options.filter((each): each is string => typeof each === 'string') }]
    }
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? parametersOf(value as Params, path, name) : []
  })
}

const choiceLabels: Readonly<Record<string, LocalizedText>> = {
  EXPECTED: { zh: '应到会人数', en: 'those expected' },
  PRESENT: { zh: '实到会人数', en: 'those present' },
}

/** Formats a parameter value: 季度, 应到会人数 or 3. */
export const formatParameterValue = (value: number | string): LocalizedText =>
  isPeriodUnit(value) ? periodUnitLabel(value) : (choiceLabels[value] ?? { zh: String(value), en: String(value) })

/** Formats all editable parameters: 每季度，至少1. */
export function formatRuleParameters(params: Params): LocalizedText {
  const entries = parametersOf(params).map(({ name, value }) => ({ name, value: formatParameterValue(value) }))
  return {
    zh: entries.map(({ name, value }) => `${name.zh}${value.zh}`).join('，'),
    en: entries.map(({ name, value }) => `${name.en} ${value.en}`).join(', '),
  }
}

/** Returns a copy of the parameters with the value at `path` replaced. */
export function withParameter(params: Params, path: string, value: number | string): Params {
  const [key = '', ...rest] = path.split('.')
  const inner = params[key]
  return { ...params, [key]: rest.length === 0 ? value : withParameter(inner as Params, rest.join('.'), value) }
}
