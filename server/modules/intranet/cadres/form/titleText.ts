/** Splits the text of a job title and compares the names of units, without knowing the establishment. */

const postEnding = '(?:长|书记|主任|员|主席|师|理|常委|政委|干部|干事|负责人)'
const endsInPost = new RegExp(`${postEnding}[。、，,；;]?$`)
const unitEnding =
  /局(?!长)|(?<![干支])部(?!长)|镇(?![长雄康沅])|乡(?![长村])|街道|办公室|办(?!事)|委员会|联合会|协会|(?<![县区市州省常政党])委(?!员)|[联协](?=党|副|主席|专职|常务|$)|院(?!长)|中心/

/** Removes the remarks in brackets, such as （兼）. */
export const withoutBrackets = (text: string): string => text.replaceAll(/[（(][^（()）]*[）)]/g, '')

/** Checks whether a text ends with the name of a post. */
export const namesPost = (text: string): boolean => endsInPost.test(withoutBrackets(text))

/** Checks whether a text has the word of a leading post anywhere outside brackets. */
export const hasLeadingWord = (text: string): boolean =>
  /[局镇乡部县区市院校会察事组]长|书记(?!员)|主任(?!科员|.{1,2}师)|主席|常委(?!会)|政委|委员(?!会)|党组成员/.test(withoutBrackets(text))

/** Checks whether a title is only the name of a unit, because its source gave no post. */
export const isUnitOnly = (title: string): boolean => /([局镇乡办室会院校联协所站]|街道|政府|办事处|中心|[^干]部|[^常政]委)$/.test(title)

/** Checks whether a title or a cell describes a recruit on probation. A leader's probation (副局长（试用期一年）) is another matter. */
export const namesRecruit = (text: string): boolean =>
  /试用期|新录用/.test(text) && !/试用期已?满|(长|主任|书记|主席)[（(，,]试用/.test(text)

/** Returns the start of a title up to the end of its unit's name, or '' if it has none of the usual endings. */
export function unitNameIn(title: string): string {
  const match = unitEnding.exec(title.slice(1))
  return match === null ? '' : title.slice(0, 1 + match.index + match[0].length)
}

/** Checks whether a title starts with a county or a larger area, as 县政协副主席 does and 副县长 does not. */
export const startsWithArea = (title: string): boolean =>
  /^(?:区|[^副（(]{0,12}[县市州省])(?![长场政容]|$)|^[^副（(]{0,12}[县市州省]政[府协务法]/.test(title)

/** Checks whether `text` has all characters of `part` in their order. */
export function hasSubsequence(text: string, part: string): boolean {
  let at = 0
  for (const character of part) {
    at = text.indexOf(character, at) + 1
    if (at === 0) return false
  }
  return true
}

/** Splits the name of a unit into its area (中共甲县委) and the rest (组织部). */
export function splitArea(name: string): { area: string; core: string } {
  const [area = ''] = /^(中共)?(.{0,30}?(县|区|市(?![场监]))|.{0,30}?州)(委(?!员))?/.exec(name) ?? []
  return { area, core: name.slice(area.length).replace(/(?<=[镇乡])人民政府$|(?<=街道)办事处$/, '') }
}

/** Checks whether one name, without its area, abbreviates the other: 人社局 and 人力资源和社会保障局. */
export function isAbbreviation(one: string, other: string): boolean {
  const [short = '', long = ''] = [one, other]
    .map((name) => name.replaceAll(/^人民|(?<=办)公室$|(?<=委)员会$|(?<=联)合会$|(?<=协)会$/g, ''))
    .toSorted((a, b) => a.length - b.length)
  // 者米乡 is 者米拉祜族乡.
  if (/..[镇乡]$/.test(short) && long.endsWith(`族${short.slice(-1)}`)) return long.startsWith(short.slice(0, -1))
  return short.length > 1 && !/[镇乡道]$/.test(short) && short[0] === long[0] && short.at(-1) === long.at(-1) && hasSubsequence(long, short)
}

/** Lists the posts in a text: 党组书记、局长 and 党组书记局长 have two. */
export const splitPosts = (text: string): string[] =>
  withoutBrackets(text)
    .split(/[、，,；;\s]|兼任?|(?<=书记|成员|委员)(?=副?(?:.长|主任|主席))/)
    .filter(Boolean)

/** Checks whether a joint title (乙镇党委副书记、镇长) has the posts and remarks of `titles`, and no others. */
export function joinsTitles(joint: string, titles: readonly string[]): boolean {
  const [written, own] = [splitTitle(joint).flatMap(splitPosts), titles.flatMap(splitPosts)]
  const isSame = (long: string, short: string) => long.endsWith(short) && !/[副代理务]$/.test(long.slice(0, -short.length))
  return (
    written.length === own.length &&
    joint.split(/[（(]/).length >= titles.join('').split(/[（(]/).length &&
    joint.includes('试用') === titles.join('').includes('试用') &&
    own.every((post) => written.some((other) => isSame(post, other) || isSame(other, post)))
  )
}

/** Cuts a title at each separator outside brackets, and keeps the separators. White space separates only after a post; elsewhere it wraps. */
export function splitTitle(title: string): string[] {
  const text = title
    .replaceAll(/(?<!\S)\d[.、．](?!\d)/g, '')
    .replaceAll(/(?<=[局镇乡部]长|主任|主席)(?=县)/g, '、')
    .replaceAll(new RegExp(`(?<=${postEnding}|[）)])[\\s/／]+(?=[^\\s（(、，,；;会助兼])`, 'g'), '、')
    .replaceAll(/\s/g, '')
    .replaceAll(/[（(](兼|挂职|挂)任?([^（()）]{2,60})[）)]/g, (all, how: string, post: string) =>
      namesPost(post) ? `，${post}（${how === '兼' ? how : '挂职'}）` : all,
    )
  const pieces = ['']
  for (const [token] of text.matchAll(/[（(][^（()）]*[）)][、，,；;。]?|./g)) {
    if (token === '兼') pieces.push('')
    pieces[pieces.length - 1] += token
    if (/[、，,；;。]$|兼任?[）)]$/.test(token)) pieces.push('')
  }
  return pieces.filter(Boolean)
}

/** Puts a roster's unit before the first post that names no area. @returns undefined if every post names another unit */
export function joinUnitAndPost(unit: string, post: string): string | undefined {
  const pieces = splitTitle(post)
  const { core } = splitArea(unit)
  const isNamed = pieces.some(
    (piece) => piece.includes(core.length < 2 ? unit.slice(-2) : core) || isAbbreviation(splitArea(unitNameIn(piece)).core, core),
  )
  if (pieces.length === 0 || isNamed) return pieces.join('') || unit
  const at = pieces.findIndex(
    (piece, n) => !startsWithArea(piece.replace(/^兼任?/, '')) && !/党[组委]副?(书记|成员|委员)、$/.test(pieces[n - 1] ?? ''),
  )
  // 局党组书记 repeats the last character of its unit.
  const own = pieces[at]?.replace(/^兼任?|^[局镇乡](?=党|人大|纪委|人民政府|政府|办公室)/, '')
  return own === undefined ? undefined : pieces.with(at, `${pieces[at]?.startsWith('兼') ? '兼' : ''}${unit}${own}`).join('')
}
