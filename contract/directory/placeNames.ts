/** English names of areas, and of the offices and party organisations that are named after them. The server and the pages share it. */
import type { pinyin } from 'pinyin-pro'
import {
  areaKinds,
  characterReadings,
  departmentKinds,
  departmentRanks,
  ethnicGroupPattern,
  officeKinds,
  partyKinds,
  placeSpellings,
  prefectureNamesakes,
} from './placeTerms.ts'

/** `full` is Jinping County or Jinping County Committee. `short`, for maps and charts, is Jinping for both. */
export type PlaceNameForm = 'full' | 'short'

const anyOf = (terms: object): string => Object.keys(terms).join('|')
const trailSeparator = ' › '
const numerals = '一二三四五六七八九十'

const unitPattern = new RegExp(
  `^(?:中共)?(?<areas>.+?)(?:(?<office>${anyOf(officeKinds)})|(?<department>${anyOf(departmentKinds)})(?<rank>${anyOf(departmentRanks)}))?` +
    `(?:(?:第(?<number>[${numerals}]))?(?<party>${anyOf(partyKinds)}))?$`,
)
const ethnicPattern = new RegExp(
  `(?<=..)(?<!内蒙)(?:(?:(?:${ethnicGroupPattern})族)+|蒙古|维吾尔|哈萨克|柯尔克孜|塔吉克|锡伯)(?=自治|乡)|族(?=自治)|自治(?=[州县旗])`,
  'g',
)
const areaPattern = new RegExp(`^(\\p{Script=Han}{2,20}?|\\p{Script=Han})(${anyOf(areaKinds)})$`, 'u')
/** A higher area in front of a lower one, as in 金平县金水河镇. */
const superiorPattern = /^(?:.{2,6}?[省州市县区](?=.{2,}(?:[县镇乡村]|街道|社区)$)|.{2,6}?(?:[镇乡]|街道)(?=.+(?:村|社区)$))/
const ownLevels = new Map(Object.entries({ 省: 'Provincial', 州: 'Prefectural', 市: 'Municipal', 县: 'County' }))

/** Writes a name as one word, with an apostrophe before a syllable that starts with a vowel: 普洱 → Pu'er. */
function romanise(name: string, read: typeof pinyin): string {
  const word = read(name, { toneType: 'none', type: 'all' })
    .map((character) => characterReadings[character.origin] ?? (character.pinyin || character.origin))
    .map((syllable, n) => (n > 0 && /^[aeo]/.test(syllable) ? `'${syllable}` : syllable))
    .join('')
  return placeSpellings[name] ?? word.charAt(0).toUpperCase() + word.slice(1)
}

function translateArea(name: string, read: typeof pinyin, form: PlaceNameForm): string | undefined {
  const [, stem, kind = ''] = areaPattern.exec(name) ?? []
  if (stem === undefined) return undefined
  // A farm or a zone that is named after its county, such as 金平县农场, keeps its kind so that the two differ.
  if (/..[县市]$/.test(stem) && /场|.区/.test(kind) && kind !== '社区') return `${romanise(stem.slice(0, -1), read)} ${areaKinds[kind]}`
  // A name of one character is said with its ending: 云县 is Yunxian County.
  const word = romanise(stem.length === 1 ? name : stem, read)
  return form === 'short' && !prefectureNamesakes.has(name) ? word : `${word} ${areaKinds[kind]}`
}

/**
 * Translates 红河哈尼族彝族自治州, 金平县民政局, 金水河村第一党支部 or 红河州 › 金平县. A name that follows none of these
 * patterns is returned as it was typed.
 * @param read the `pinyin` function of pinyin-pro, which is large and so is loaded by the caller
 */
export function translatePlaceName(name: string, read: typeof pinyin, form: PlaceNameForm = 'full'): string {
  if (name.includes(trailSeparator))
    return name
      .split(trailSeparator)
      .map((each) => translatePlaceName(each, read, form))
      .join(trailSeparator)
  const {
    areas = '',
    office = '',
    department,
    rank = '',
    number,
    party = '',
  } = unitPattern.exec(name.replaceAll(ethnicPattern, ''))?.groups ?? {}
  const superior = superiorPattern.exec(areas)?.[0] ?? ''
  // A department may leave out the kind of its area, as 昭通公路局 does.
  const bareArea = department && /^\p{Script=Han}{2,4}$/u.test(areas) ? romanise(areas, read) : undefined
  const area = ownLevels.get(areas) ?? translateArea(areas.slice(superior.length), read, form) ?? bareArea
  if (area === undefined) return name
  if (form === 'short' && !office && !department && !number && !party.includes('支') && !ownLevels.has(areas)) return area
  const own = [
    area,
    officeKinds[office],
    department && `${departmentKinds[department]} ${departmentRanks[rank]}`,
    (form === 'full' || !department || number) && partyKinds[party],
    number && numerals.indexOf(number) + 1,
  ]
  return [own.filter(Boolean).join(' '), form === 'full' && translateArea(superior, read, 'short')].filter(Boolean).join(', ')
}
