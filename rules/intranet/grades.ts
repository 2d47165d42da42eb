/**
 * 职级, the twelve grades of civil servants: from which day somebody may be promoted, and how the years were counted. The years are a least, never a claim.
 * With gradeQuota.ts and service.ts this is the door `#rules/grades`, which only the intranet enters.
 */
import '../intranet.ts'
import { said } from '../cite.ts'
import { addDays, addMonths } from '../dates.ts'
import { dated } from '../deadlines.ts'
import { type Grade, grades } from './gradeNames.ts'
import { count, nationalDefault, type LocalizedText } from '../rule.ts'

export { type Grade, grades }
export { quotaOf, roomFor, type Tier } from './gradeQuota.ts'
export { excellentCap, recruitUntil, retirementOf, sanctionUntil, unfitMeans } from './service.ts'

export type Outcome = 'EXCELLENT' | 'COMPETENT' | 'BASIC' | 'UNFIT' | 'UNDETERMINED'

const ladder = Object.keys(grades) as Grade[]

/** The lowest grade that a leading office stands for. Source: 职务与职级并行规定, as Art.18 pairs them. */
const ofLevel: Readonly<Record<string, Grade>> = {
  BUREAU_CHIEF: 'INSPECTOR_1',
  BUREAU_DEPUTY: 'INSPECTOR_2',
  COUNTY_CHIEF: 'RESEARCHER_2',
  COUNTY_DEPUTY: 'RESEARCHER_4',
  TOWNSHIP_CHIEF: 'PRINCIPAL_2',
  TOWNSHIP_DEPUTY: 'PRINCIPAL_4',
}

export interface Career {
  /** Grades and levels of leading offices that count today, each with its first day. */
  held: readonly { what: string; since: string }[]
  /** Of the yearly assessments, by year. */
  outcomes: Readonly<Record<number, Outcome>>
  /** Sanctions and probation, each with its last day. */
  holds: readonly { words: LocalizedText; until: string }[]
}

export interface Prospect {
  /** Null at the top, and where no grade is on record. */
  to: Grade | null
  /** The first day; null while something must be done first, which the last line says. */
  from: string | null
  /** The sum, line by line. */
  lines: LocalizedText[]
}

/** The highest of what is held, since the first day of whatever stands for it. */
function standingOf({ held }: Career): { place: number; since: string } | undefined {
  const places = held.map(({ what, since }) => ({ place: ladder.indexOf(ofLevel[what] ?? (what as Grade)), since }))
  return places.filter(({ place }) => place >= 0).toSorted((a, b) => a.place - b.place || a.since.localeCompare(b.since))[0]
}

const newYear = (year: number) => `${year}-01-01`
const later = (a: string, b: string) => (a > b ? a : b)

/**
 * The day on which the years are full. Where the law is silent: the outcome of the first year counts for whoever began by 1 July; a first year that does not
 * count takes only its own rest; 优秀 shortens nothing before its year is over.
 */
function countYears(since: string, years: number, outcomes: Career['outcomes']) {
  const shorter = count('CS-GRADE-COUNT', 'months', nationalDefault)
  const first = Number(since.slice(0, 4))
  const lines: LocalizedText[] = []
  const missing: number[] = []
  let [start, months, notBefore] = [since, years * 12, since]
  const full = () => later(addMonths(start, months), notBefore)
  for (let year = first; newYear(year) < full(); year++) {
    const outcome = outcomes[year]
    const counts = (year > first || since <= `${year}-07-01`) && newYear(year + 1) <= full()
    if (outcome === 'BASIC' || outcome === 'UNDETERMINED') {
      if (year === first) start = newYear(year + 1)
      else months += 12
      const [zh, en] = outcome === 'BASIC' ? ['基本称职', 'basically competent'] : ['不定等次', 'no outcome']
      lines.push({ zh: `${year}年度${zh}，这一年不计算`, en: `${year}: ${en}, so the year does not count` })
    } else if (counts && outcome === 'EXCELLENT') {
      months -= shorter
      notBefore = newYear(year + 1)
      lines.push({ zh: `${year}年度优秀，缩短${shorter}个月`, en: `${year}: excellent, ${shorter} months less` })
    } else if (counts && outcome === undefined) missing.push(year)
  }
  return { day: full(), lines, missing }
}

/** To which grade somebody may be promoted, and from when. Years that are not over on `today` are taken to be 称职. */
export function prospectOf(career: Career, today: string): Prospect {
  const standing = standingOf(career)
  if (standing === undefined) return { to: null, from: null, lines: [{ zh: '还没有确定职级', en: 'No grade is on record yet' }] }
  const { place, since } = standing
  const [now = 'CLERK_2', to] = [ladder[place], ladder[place - 1]]
  if (to === undefined) return { to: null, from: null, lines: [{ zh: '已是最高职级', en: 'This is the highest grade' }] }

  const years = count('CS-RANK-YEARS', grades[to].zh, nationalDefault)
  const counted = countYears(since, years, career.outcomes)
  const lines = [
    said('CS-RANK-YEARS', nationalDefault, {
      zh: `${dated(since).zh}起任${grades[now].zh}或相当层次职务，晋升${grades[to].zh}须满${years}年`,
      en: `${grades[now].en}, or an office that stands for it, since ${dated(since).en}; the next grade takes ${years} years`,
    }).sentence,
    ...counted.lines,
    { zh: `到${dated(counted.day).zh}满年限`, en: `The years are full on ${dated(counted.day).en}` },
  ]
  const yearsOf = (outcome: Outcome) => Object.entries(career.outcomes).flatMap(([year, is]) => (is === outcome ? [Number(year)] : []))
  const stopped = (zh: string, en: string) => ({ to, from: null, lines: [...lines, { zh, en }] })

  const unfit = yearsOf('UNFIT').find((year) => since < newYear(year + 1))
  if (unfit !== undefined)
    return stopped(
      `${unfit}年度不称职，应先降低一个层次，年限重新计算`,
      `${unfit}: unfit. They go down one grade, and the years begin anew`,
    )
  const missing = counted.missing.filter((year) => newYear(year + 1) <= today)
  if (missing.length > 0)
    return stopped(`缺${missing.join('、')}年度考核结果，补齐后才能晋升`, `The assessment of ${missing.join(', ')} must be on record first`)

  const afterBasic = yearsOf('BASIC').map((year) => ({
    words: { zh: `${year}年度基本称职的下一年`, en: `The year after “basically competent” in ${year}` },
    until: `${year + 1}-12-31`,
  }))
  const holds = [...career.holds, ...afterBasic].filter(({ until }) => until >= counted.day)
  for (const { words, until } of holds)
    lines.push({ zh: `${words.zh}，到${dated(until).zh}为止不得晋升`, en: `${words.en}: no promotion up to ${dated(until).en}` })
  return { to, from: holds.reduce((day, { until }) => later(day, addDays(until, 1)), counted.day), lines }
}
