/** Combines a stored fact with an imported version of it. A poorer value never replaces a richer one. */
import { isBlank } from '#modules/administration/imports'
import type { LocalizedText } from '#platform'
import { factForms } from '#procedures/intranet'
import { addDays } from '#rules'
import { levelIndexOf } from '../criticalFacts.ts'
import { isLevelOnly, isSameDate, isUndated } from '../factDates.ts'
import { unknownText } from '../form/content.ts'
import type { ImportedFact } from '../form/factCollector.ts'
import { factTextGetter } from '../form/fromFacts.ts'
import { hasSubsequence, isUnitOnly, splitPosts } from '../form/titleText.ts'

const dropsQualifier = (text: string, summary: string): boolean =>
  [...text.matchAll(/(?:副|助理|预备|代理?|基本|不)(..)|挂职|试用期/g)].some(
    ([qualified, word = '']) => summary.includes(word) && !summary.includes(qualified),
  )

/** Checks whether `text` says all that `summary` says. 云南省建水县 covers 云南建水, but 副局长 does not cover 局长. */
export const covers = (text: string, summary: string): boolean =>
  !dropsQualifier(text, summary) && hasSubsequence(text, summary.replaceAll(/[\p{P}\s]|(专业|工作)$/gu, ''))

const professionalTier = /^([正副]?高|中|初|助理|员)级?(职称)?$/

/** Checks whether a text may be a loose form of the stored one: only its tier (副高), or shorter and mostly of its characters. */
function mayParaphrase(old: string, value: string): boolean {
  if (isBlank(old) || value === '') return false
  if (professionalTier.test(value)) return !professionalTier.test(old)
  const shared = value.split('').filter((character) => old.includes(character))
  return value.length < old.length && 2 * shared.length > value.length && !dropsQualifier(old, value)
}

/** Lists the imported texts that `patchFact` leaves out although they may be news. */
export const listKeptTexts = (stored: ImportedFact, next: ImportedFact): LocalizedText[] =>
  Object.entries(factForms[next.kind]).flatMap(([key, { type, words }]) => {
    const [old, value] = [factTextGetter(stored)(key), factTextGetter(next)(key)]
    if (next.kind === 'OFFICE' || type !== 'text' || key === 'formText' || covers(old, value) || !mayParaphrase(old, value)) return []
    return {
      zh: `${words.zh}“${value}”较简略，保留档案中的“${old}”。确有变动的，请写全称或在档案中修改。`,
      en: `${words.en}: “${value}” is less detailed, so “${old}” stays. If it has changed, write it in full or edit the file.`,
    }
  })

/** Checks whether two periods end together. A career line ends in the month in which the next one starts. */
export const endsTogether = ({ until }: ImportedFact, next: ImportedFact): boolean =>
  until === null || next.until === null ? until === next.until : [until, addDays(until, 1)].some((day) => isSameDate(day, next.until ?? ''))

const addsToDate = (old: string, next: string): boolean => !next.endsWith('-01') || !isSameDate(old, next)

function addsToTitle(stored: ImportedFact, next: ImportedFact): boolean {
  const [old, title] = [String(stored.answers['title']), String(next.answers['title'])]
  if (isUnitOnly(old) || covers(title, old)) return true
  const hasFewerPosts = stored.positionId !== null && splitPosts(title).length < splitPosts(old).length && !/代/.test(old)
  return !covers(old, title) && !hasFewerPosts && (stored.unitId === null || next.unitId !== null)
}

function addsToAnswer(stored: ImportedFact, next: ImportedFact, key: string): boolean {
  const [old, value, type] = [stored.answers[key], String(next.answers[key]), factForms[next.kind][key]?.type]
  if (key === 'undated' || key === 'jointTitle' || value === unknownText) return false
  if (key === 'formText') {
    const text = factTextGetter(stored)(key) || factTextGetter(stored)('title')
    if (next.kind === 'SANCTION')
      return isUndated(stored) ? !isUndated(next) : text !== '' && value.length > text.length && !isUndated(next)
    return !covers(text, value) && value.split(/[（(]/).length >= text.split(/[（(]/).length
  }
  if (typeof old !== 'string' || old === unknownText) return true
  if (next.assumed?.includes(key))
    return key === 'level' && (next.positionId !== null || old === 'STAFF') && levelIndexOf(next) < levelIndexOf(stored)
  if (type !== 'text') return type !== 'day' || addsToDate(old, value)
  if (next.kind === 'OFFICE') return addsToTitle(stored, next)
  // Both texts name the same level of education.
  if (key === 'education') return covers(value, old)
  if (isBlank(value) || mayParaphrase(old, value) || /^(配偶|子女|父母)$/.test(value)) return false
  // A roster has both school fields of a form in one cell.
  return !covers(key === 'school' ? old + factTextGetter(stored)('degreeSchool') : old, value)
}

/** Checks whether the file divides into several entries what the import dates as a whole. */
const isSplit = (stored: ImportedFact, next: ImportedFact, all: readonly ImportedFact[]): boolean =>
  all.some(
    (fact) =>
      fact !== stored &&
      fact.kind === next.kind &&
      fact.until !== null &&
      !isLevelOnly(fact) &&
      (next.kind === 'REGISTRATION' || (next.kind === 'OFFICE' && isSameDate(fact.from, next.from))),
  )

/** Returns the stored fact with what the import adds. @param all the facts of the file */
export function patchFact<F extends ImportedFact>(stored: F, next: ImportedFact, all: readonly ImportedFact[]): F {
  if (isLevelOnly(next)) return { ...stored, from: next.from < stored.from ? next.from : stored.from }
  const changesEnd = next.kind === 'OFFICE' && stored.until !== null && next.until !== null && !endsTogether(stored, next)
  // The stored entry summed up a period that the import divides.
  const isDivided =
    isLevelOnly(stored) ||
    (changesEnd && (next.until ?? '') < (stored.until ?? '') && !covers(String(next.answers['title']), String(stored.answers['title'])))
  const { formText: _summary, ...rest } = stored.answers
  const news = Object.fromEntries(Object.entries(next.answers).filter(([key]) => addsToAnswer(stored, next, key)))
  const { undated, ...answers } = isDivided ? { ...rest, ...next.answers } : { ...stored.answers, ...news }
  const takesDates = !['PARTICULARS', 'KIN', 'REMARK', 'ASSESSMENT'].includes(next.kind) && !isUndated(next)
  const takesStart =
    takesDates &&
    (isUndated(stored) || (!next.assumed?.includes('from') && addsToDate(stored.from, next.from) && !isSplit(stored, next, all)))
  const until = takesDates && (stored.until === null || changesEnd || isDivided) ? next.until : stored.until
  return {
    ...stored,
    answers: takesDates || undated === undefined ? answers : { ...answers, undated },
    from: takesStart && (until ?? next.from) >= next.from ? next.from : stored.from,
    until: until !== null && !takesStart && until < stored.from ? stored.from : until,
    unitId: next.kind === 'REGISTRATION' ? (stored.unitId ?? next.unitId) : (next.unitId ?? stored.unitId),
    positionId: isDivided ? next.positionId : (next.positionId ?? stored.positionId),
  }
}
