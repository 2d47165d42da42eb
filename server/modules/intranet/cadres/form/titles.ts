/** Reads a job title such as 金平县财政局党组成员、副局长: its unit, its positions, its level and its grade. */
import type { listUnits } from '#contract/intranet/cadres'
import { levels } from '#contract/intranet/personnel'
import type { ReturnsOf } from '#contract/operation'
import { type Grade, grades } from '#rules/grades'
import {
  hasLeadingWord,
  isAbbreviation,
  namesPost,
  splitArea,
  splitPosts,
  splitTitle,
  startsWithArea,
  unitNameIn,
  withoutBrackets,
} from './titleText.ts'

export type Establishment = ReturnsOf<typeof listUnits>
export type Unit = Establishment['units'][number]
export type Level = (typeof levels)[number]

/** An office that a title names. */
export interface NamedOffice {
  title: string
  level: Level
  unitId: string | null
  positionId: string | null
  /** The name of the unit, if the title spells it differently. */
  matchedUnit?: string
  /** A post that the unit has, but that is read as the post of a subordinate body. */
  subordinatePost?: string | undefined
  /** A post that contains the name of a higher position of the unit, but is not read as that position. */
  unreadPost?: string | undefined
  /** Where the title names this office, counted from 0 among its posts and among its units. */
  postIndex: number
  unitIndex?: number
}

const gradeByName = new Map(Object.entries(grades).map(([grade, { zh }]) => [zh as string, grade as Grade]))
const gradeNames = [...gradeByName.keys()].join('|')
const gradePattern = new RegExp(`[、，,；;/\\s]{0,9}(?:[（(](?:${gradeNames})[）)]|${gradeNames})`, 'g')

/** Separates the grade (职级) from a title, and drops a former post (原副部长，现任……). Of several grades, the last counts. */
export function splitGrade(text: string): { title: string; grade: Grade | undefined } {
  const current = text.replace(/原[^，,]{1,60}[，,]\s*现任?/, '')
  return {
    title: current.replaceAll(gradePattern, '').trim(),
    grade: gradeByName.get(current.match(new RegExp(gradeNames, 'g'))?.at(-1) ?? ''),
  }
}

/** Reads a level in the wordings that offices use: 乡科级副职, 副科级, 副科. */
export function parseLevel(text: string): Level | undefined {
  const [, half, tier] = /(正|副)(科|处|县|厅)(?:级|[）)]|$)/.exec(text) ?? []
  const prefix = { 科: 'TOWNSHIP', 处: 'COUNTY', 县: 'COUNTY', 厅: 'BUREAU' }[tier ?? '']
  if (prefix !== undefined) return `${prefix}_${half === '正' ? 'CHIEF' : 'DEPUTY'}` as Level
  return levels.find((level) => text.includes(levels.words[level].zh))
}

/** Returns the next lower level. */
export const levelBelow = (level: Level): Level => levels[levels.indexOf(level) + 1] ?? 'STAFF'

const highest = (found: readonly Level[]): Level => levels.find((level) => found.includes(level)) ?? 'STAFF'

/** Removes the words that name the organ rather than the post: 人民政府镇长 is 镇长. */
const barePost = (post: string): string =>
  withoutBrackets(post)
    .replaceAll(/\s/g, '')
    .replace(/^([镇乡局]|街道)(?=党|人大|纪|人民政府|政府|办事处|武装)/, '')
    .replace(/^(专职)?(人民政府|政府|办事处|党工委|党委|党组)?(代理|代(?=.长))?/, '$1')
    .replace(/^人大(主席团)?(专职)?/, '人大')
    .replace(/^(分管|主持|负责)(日常|常务)工作的?(?=副)/, '常务')

/** Also removes the words that single out one holder of a post: 专职副书记 is a 副书记. */
const genericPost = (post: string): string => barePost(post).replace(/^(常务|专职|第一(?=副))/, '')

/** Derives the level of a leader's post from the level of the unit's head. */
export function levelInUnit(post: string, head: Level): Level {
  const bare = genericPost(post)
  if (/^(局长|镇长|乡长|县长|区长|市长|主任|部长|书记|主席|院长|校长|人大主席)$/.test(bare)) return head
  return /^(人大副主席|副(局长|镇长|乡长|县长|区长|市长|主任|部长|书记|主席|院长|校长)|常委|成员|总(会计|经济|工程|审计)师|纪委书记|(组织|宣传|统战|政法)?委员|武装部长)$/.test(
    bare,
  )
    ? levelBelow(head)
    : 'STAFF'
}

/** Lists the posts that belong to a subordinate body named before them, as 主任 does in 信息中心党支部书记、主任. */
function listSubordinatePosts(posts: readonly string[]): string[] {
  let body = ''
  return posts.filter((post) => {
    const [isBare, kind = ''] = /^副?(?:主任|书记|主席|(.)长)$/.exec(post) ?? []
    if (isBare) return body !== '' && body.includes(kind)
    const namesBody = levelInUnit(post, 'TOWNSHIP_CHIEF') === 'STAFF' && !/^(纪[委检]|监委|人大|专职)/.test(post)
    body = (namesBody && /^(.{2,}?)(?:主任|书记|主席|长)$/.exec(post)?.[1]) || ''
    return false
  })
}

function levelOfPosts(posts: readonly string[], head: Level): Level {
  const subordinate = listSubordinatePosts(posts)
  // The members of a federation or a conference hold no office in it.
  return highest(posts.filter((post) => !subordinate.includes(post) && !/^(委员|常委)$/.test(post)).map((post) => levelInUnit(post, head)))
}

/** The usual bodies of a county besides its bureaus and departments, each with the level of its head. */
const countyBodies: readonly (readonly [RegExp, Level])[] = [
  [/团.{0,12}县委(?:员会)?|县团委/, 'TOWNSHIP_CHIEF'],
  [/县(?:委|人民政府|政府|人大常委会|人大|政协)办(?:公室)?|县委(?:政法委|编办|巡察办)/, 'TOWNSHIP_CHIEF'],
  [/县(?:(?:妇女?|残疾人|残|工商业?|文|侨|社科)联(?:合会)?|科协|总工会|供销社)/, 'TOWNSHIP_CHIEF'],
  [/县(?:纪委监委|纪委|监委)|县(?:人民)?法院(?=院长)/, 'COUNTY_DEPUTY'],
  [/县(?:人大常委会|人大|政协)/, 'COUNTY_CHIEF'],
]

/** Checks whether a title sounds like a leader's, but neither states its level nor follows from a county's usual bodies. */
export function hasUnsureLevel({ title, level, unitId, positionId }: NamedOffice): boolean {
  if (positionId !== null || parseLevel(title) !== undefined) return false
  if (level === 'COUNTY_DEPUTY' && title.includes('成员') && !title.includes('副')) return true
  if (level !== 'STAFF') return unitId === null && /省|市(?![场监])|区|分局/.test(title) && !/[县州镇乡]|街道/.test(title)
  // A section (股) and a township's station rank below every leader.
  if (/[镇乡].{1,20}站长$/.test(title)) return false
  return (
    hasLeadingWord(title.replace('政协委员', '')) ||
    splitPosts(title).some((post) => /([^股]长|书记|主任|主席|常委|政委|负责人|成员|领导|助理|专员)$/.test(post))
  )
}

/** Derives the level of a title in a unit that the office has not recorded. Only the common titles of a county are known. */
function guessLevel(title: string): Level {
  if (/县(纪委常委|监委委员)(?![^、，（(])/.test(title)) return 'TOWNSHIP_DEPUTY'
  for (const [body, level] of countyBodies) {
    const [, rest] = title.split(body)
    if (rest !== undefined) return levelOfPosts(splitPosts(rest), level)
  }
  const [, countyPost] = /(?:县(?:委|人民政府|政府)?|^(?=副?县长))(副?县长|副?书记|常委)(?![^、，（(])/.exec(title) ?? []
  if (countyPost !== undefined) return levelInUnit(countyPost, 'COUNTY_CHIEF')
  const [, place = '', posts = ''] = /^(.*?(?:局(?!长)|镇(?![长雄康沅])|乡(?![长村])|街道|委.{2,4}部(?!长)))(.+)$/.exec(title) ?? []
  const head = /州/.test(place) && !/[县市区镇乡]/.test(place) ? 'COUNTY_CHIEF' : 'TOWNSHIP_CHIEF'
  return levelOfPosts(splitPosts(posts), head)
}

/** Checks whether the text before a unit's name is the unit's own area, or names none. */
function isOwnArea(before: string, area: string): boolean {
  const place = before.replaceAll(/^中共|委$/g, '')
  return /^[县区市]?$/.test(place) || (/[县区市]$/.test(place) && place.includes(area.replaceAll(/^中共|委$/g, '').slice(0, 2)))
}

/** Reads the name of a Youth League committee, which has its area in the middle: 共青团甲县委员会, 团县委 or 甲县团委. */
function readLeagueName(text: string): { area: string; rest: string } | undefined {
  const match = /^(?:共青)?团(.{0,12}?[县区市])委(?:员会)?|^(.{0,12}?[县区市])团[县区市]?委/.exec(text)
  return match === null ? undefined : { area: match[1] ?? match[2] ?? '', rest: text.slice(match[0].length) }
}

function findLeague(title: string, units: readonly Unit[]): { unit: Unit; rest: string } | undefined {
  const written = readLeagueName(title)
  if (written === undefined) return undefined
  const [unit, another] = units.filter(({ name }) => {
    const own = readLeagueName(name)
    return own?.rest === '' && own.area.at(-1) === written.area.at(-1) && isOwnArea(written.area, own.area)
  })
  return unit && another === undefined ? { unit, rest: written.rest } : undefined
}

/**
 * Finds the unit that a title starts with. 县财政局 and 财政局 match 金平县财政局, but 绿春县财政局 and 州财政局 do not. An abbreviation matches if it
 * fits only one unit.
 * @returns also the text after the unit's name
 */
export function findUnit(title: string, units: readonly Unit[]): { unit: Unit; rest: string; isAbbreviated?: true } | undefined {
  const league = findLeague(title, units)
  if (league !== undefined) return league
  const named = units.map((unit) => ({ unit, ...splitArea(unit.name) }))
  const matches = named.flatMap(({ unit, area, core }) => {
    const name = title.includes(unit.name) || core.length < 2 ? unit.name : core
    const at = title.indexOf(name)
    // 共青团甲县委 is not 甲县委.
    const isMatch = at >= 0 && ((name === unit.name && area !== '' && title[at - 1] !== '团') || isOwnArea(title.slice(0, at), area))
    return isMatch ? [{ unit, rest: title.slice(at + name.length), end: at + name.length, length: name.length }] : []
  })
  // 甲县委组织部 ends later than 甲县委.
  const [exact] = matches.toSorted((a, b) => b.end - a.end || b.length - a.length)
  if (exact !== undefined) return exact
  const name = unitNameIn(title)
  const written = splitArea(name)
  const [only, another] = named.filter(({ area, core }) => isOwnArea(written.area, area) && isAbbreviation(written.core, core))
  return only && another === undefined ? { unit: only.unit, rest: title.slice(name.length), isAbbreviated: true } : undefined
}

/** Reads the part of a title that lies in one unit. Each position that it names becomes an office. */
function readPart(title: string, { units, positions }: Establishment): NamedOffice[] {
  const found = findUnit(title, units)
  const postIndex = splitPosts(title).length - 1
  if (found === undefined) return [{ title, level: parseLevel(title) ?? guessLevel(title), unitId: null, positionId: null, postIndex }]
  const { unit } = found
  // 财政局长 uses one character for both the unit and the post.
  const rest = found.rest.startsWith('长') ? title.slice(-found.rest.length - 1) : found.rest
  // A person on secondment (挂职) fills no place.
  const own = title.includes('挂职') ? [] : positions.filter(({ unitId, abolishedOn }) => unitId === unit.id && abolishedOn === null)
  const posts = splitPosts(rest)
  const namesakeOf = (post: string) =>
    own.find(({ name }) => name === post) ??
    own.find(({ name }) => barePost(name) === barePost(post)) ??
    own.find(({ name }) => splitPosts(name).some((part) => barePost(part) === genericPost(post)))
  const whole = own.find(({ name }) => name === posts.join('、'))
  const subordinate = whole ? [] : listSubordinatePosts(posts)
  const positionOf = (post: string) => (subordinate.includes(post) ? undefined : namesakeOf(post))
  const indexOf = (id: string) => (whole ? postIndex : posts.findLastIndex((post) => positionOf(post)?.id === id))
  const inUnit = { unitId: unit.id, subordinatePost: subordinate.find(namesakeOf), ...(found.isAbbreviated && { matchedUnit: unit.name }) }
  const levelOf = (post: string) => (subordinate.includes(post) ? 'STAFF' : levelInUnit(post, unit.level))
  const seats = whole ? [whole] : [...new Set(posts.flatMap((post) => positionOf(post) ?? []))]
  const [main, ...others] = seats.toSorted((a, b) => levels.indexOf(a.level) - levels.indexOf(b.level))
  if (main === undefined) {
    const level = parseLevel(title) ?? highest(posts.map(levelOf))
    return [{ title, level, ...inUnit, positionId: null, postIndex }]
  }
  // A head whose position is not recorded must not pass as the deputy that they also are.
  const unrecorded = whole
    ? []
    : posts.filter((post) => positionOf(post) === undefined && highest([main.level, levelOf(post)]) !== main.level)
  const higher = own.filter(({ level }) => levels.indexOf(level) < levels.indexOf(main.level))
  const unreadPost = posts.find(
    (post) => !whole && !namesakeOf(post) && levelOf(post) === 'STAFF' && higher.some(({ name }) => post.includes(barePost(name))),
  )
  const mainPosts = posts.filter((post) => (positionOf(post) ?? main) === main && !unrecorded.includes(post))
  return [
    {
      title: others.length + unrecorded.length === 0 ? title : `${title.slice(0, -rest.length)}${mainPosts.join('、')}`,
      level: parseLevel(title) ?? main.level,
      ...inUnit,
      unreadPost,
      positionId: main.id,
      postIndex: indexOf(main.id),
    },
    ...others.map(({ id, name, level }) => ({
      title: `${unit.name}${name}`,
      level,
      unitId: unit.id,
      positionId: id,
      postIndex: indexOf(id),
    })),
    ...unrecorded.map((post) => ({
      title: `${unit.name}${post}`,
      level: levelInUnit(post, unit.level),
      unitId: unit.id,
      positionId: null,
      postIndex: posts.indexOf(post),
    })),
  ]
}

/** Checks whether a post is in an organ of the township or bureau named before it. The county has units of the same names. */
const isInnerOrgan = (post: string, before: string): boolean =>
  /^(纪工?委|监委|人大|政协|政府|人民政府|办公室|(人民)?武装部|人武部|政法委员|妇联|团委|工会)/.test(post) &&
  !/^(人大|政协|政府|人民政府)办/.test(post) &&
  /([局镇乡院]|街道)$/.test(unitNameIn(before))

/** Lists the offices in a title without a grade, in their order. A new office starts where the title names a post in another unit. */
export function readTitle(title: string, establishment: Establishment): NamedOffice[] {
  const parts: string[] = []
  for (const piece of splitTitle(title)) {
    const bare = piece.replace(/^(兼任?|[现调转升改担历]?任|在)/, '').replace(/(?<=[局镇乡部])担?任/, '')
    const namesUnit = startsWithArea(bare) || /[局镇乡]$/.test(unitNameIn(bare)) || findUnit(bare, establishment.units) !== undefined
    if (
      parts.length === 0 ||
      (namesUnit && !isInnerOrgan(bare, parts.at(-1) ?? '') && namesPost(bare) && !/^(分管|协助|主持|负责)/.test(bare))
    )
      parts.push(bare)
    else parts.push(`${parts.pop()}${piece}`)
  }
  let postCount = 0
  return parts.flatMap((part, unitIndex) => {
    const offset = postCount
    postCount += splitPosts(part).length
    const offices = readPart(part.replace(/[、，,；;。]{1,3}$/, ''), establishment)
    return offices.map((office) => ({ ...office, unitIndex, postIndex: offset + office.postIndex }))
  })
}
