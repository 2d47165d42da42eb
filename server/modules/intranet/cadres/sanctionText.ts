/** Recognises sanctions in the free text of 奖惩情况. */
import { resolveSanction, type Sanction, type SanctionName } from '#rules/grades'
import { listDates } from './datesInText.ts'

interface SanctionMention {
  name: SanctionName | 'EXPULSION'
  /** YYYY-MM-DD, YYYY-MM, YYYY or empty. */
  date: string
  /** The body that imposed it, or empty. */
  by: string
}

const patterns: readonly (readonly [SanctionMention['name'], RegExp])[] = [
  ['WARNING', /(政务|行政|政纪)警告|(?<!党内|党纪|严重)警告(处分|$)/],
  ['DEMERIT', /(?<![书登])记过/],
  ['GRAVE_DEMERIT', /记大过/],
  ['DEMOTION', /(政务|行政|政纪)降级|降级(处分|$)/],
  ['REMOVAL', /撤职|撤[销消]行政职务/],
  ['PARTY_WARNING', /党[内纪]警告/],
  ['PARTY_SERIOUS_WARNING', /严重警告/],
  ['PARTY_REMOVAL', /撤[销消]党内职务/],
  ['PARTY_PROBATION_1', /留党[察查]看(?!(处分)?[二两2]年)/],
  ['PARTY_PROBATION_2', /留党[察查]看(处分)?[二两2]年/],
  ['PARTY_EXPULSION', /开除党籍|双开/],
  ['EXPULSION', /开除(党籍[、和及])?公职|(政务|行政)开除|开除(处分|$)|双开/],
]

/** A clause that lifts, denies or only suggests a sanction. */
const negation = /解除|期已?满|免[予于]|不予|未曾?[受被给]|^(无(?!故)|没有)|[拟议]给予|撤[销消](?!(党内|行政)职务)/
const authority =
  /(?:^|[经被由]|受到?)((?:(?![经被由受因])\p{Script=Han}|、){0,30}?(?:委|委员会|常委会|会议|政府|局|党组|部))(?=研究|批准|决定|给予|予以|处以|作出|党内|政务|行政)/u

/** Splits a sentence into events, each with its date. The date of a cause (因2022年5月的事故) starts no event. */
function splitEvents(sentence: string): { date: string; text: string }[] {
  const months = listDates(sentence)
  const starts = new Set(months.map(({ start }) => start))
  const years = [...sentence.matchAll(/(?:19|20)\d\d(?=年)/g)].flatMap(({ 0: date, index }) =>
    starts.has(index) ? [] : { date, start: index, end: index + 5 },
  )
  const dates = [...months, ...years]
    .filter(({ start }) => !/[因对至到~—-]$|因在/.test(sentence.slice(Math.max(0, start - 2), start)))
    .toSorted((a, b) => a.start - b.start)
  const textAfter = (n: number) => sentence.slice(dates[n]?.end ?? 0, dates[n + 1]?.start)
  // In 记过（2024.03） the date follows its event.
  const datesFollow = dates.length > 0 && (dates[0]?.start ?? 0) > 0 && /^[）)。\s]*$/.test(textAfter(dates.length - 1))
  if (datesFollow) return dates.map(({ date }, n) => ({ date, text: textAfter(n - 1) }))
  return [{ date: '', text: textAfter(-1) }, ...dates.map(({ date }, n) => ({ date, text: textAfter(n) }))]
}

/** Lists the sanctions that a text names, with or without a date. */
export function listSanctionMentions(text: string): SanctionMention[] {
  return splitEvents(text).flatMap(({ date, text: event }) => {
    const plain = event.replaceAll(/[\s“”"]/g, '').replaceAll(/[，,（(](?:期限|为期)?(?=[二两2]年)/g, '')
    const clauses = plain.split(/[，,。；;：:（()）]/).filter((clause) => !negation.test(clause))
    const by = clauses.map((clause) => authority.exec(clause)?.[1]).findLast(Boolean) ?? ''
    // A party body gives only party sanctions.
    const isByParty = /(纪委|党委|纪工委)$/.test(by) && !/政务|行政|政纪|监/.test(event)
    const names = patterns.flatMap(([name, pattern]) => (clauses.some((clause) => pattern.test(clause)) ? name : []))
    return names.map((name) => ({ name: name === 'WARNING' && isByParty ? 'PARTY_WARNING' : name, date, by }))
  })
}

/** Lists the sanctions that have a month and a period of effect, as in 2026年9月受党内严重警告处分. A month counts from its first day. */
export const parseSanctions = (text: string): Sanction[] =>
  listSanctionMentions(text).flatMap(({ name, date }) =>
    name === 'EXPULSION' || date.length < 7 ? [] : resolveSanction(name, `${date}-01`.slice(0, 10)),
  )
