/** Finds the imported offices that say less than the file, or than the rest of their row. */
import type { LocalizedText } from '#platform'
import { addMonths } from '#rules'
import { levelIndexOf } from '../criticalFacts.ts'
import { isLevelOnly, isSameDate, isUndated, lastsUntil } from '../factDates.ts'
import type { ImportedFact } from '../form/factCollector.ts'
import { factTextGetter } from '../form/fromFacts.ts'
import { isUnitOnly, withoutBrackets } from '../form/titleText.ts'
import { covers, endsTogether } from './patchFact.ts'

const lacksPost = (title: string): boolean => isUnitOnly(title) || /(干部|工作|工作人员|负责人|班子成员|领导)$/.test(withoutBrackets(title))
const datedOffices = (facts: readonly ImportedFact[]) => facts.filter((fact) => fact.kind === 'OFFICE' && !isUndated(fact))

/** Shortens years at a level to the part for which `facts` have no office. @returns undefined if none is left */
export function trimLevelYears(years: ImportedFact, facts: readonly ImportedFact[]): ImportedFact | undefined {
  const offices = datedOffices(facts).filter((fact) => fact !== years && levelIndexOf(fact) <= levelIndexOf(years))
  let { from } = years
  for (const office of offices.toSorted((a, b) => a.from.localeCompare(b.from))) {
    if (!lastsUntil(from, office.from)) break
    if (office.until === null || lastsUntil(office.until, years.until ?? '')) return undefined
    if (office.until > from) from = office.until
  }
  return { ...years, from }
}

/** Checks whether an imported office is too vague to end a stored one: it has no start and no position, and is no step up or away. */
export const isTooVagueToEnd = (next: ImportedFact, stored: ImportedFact): boolean =>
  isUndated(next) &&
  next.positionId === null &&
  (levelIndexOf(next) > levelIndexOf(stored) ||
    (levelIndexOf(next) === levelIndexOf(stored) && stored.positionId !== null && next.unitId === stored.unitId))

/** Checks whether two offices of one unit differ as 副主席 does from 常务副主席. */
export function omitsQualifier(short: ImportedFact, full: ImportedFact): boolean {
  const [qualified, post = ''] = /(?:常务|专职|第一|日常工作的)(副..)/.exec(String(full.answers['title'])) ?? []
  const title = String(short.answers['title'])
  return qualified !== undefined && short.unitId === full.unitId && title.includes(post) && !title.includes(qualified)
}

/** Checks whether an imported office is a shorter or lower title in the stored one's unit, without a date that shows a change. */
export function isLesserTitle(next: ImportedFact, stored: ImportedFact): boolean {
  if (next.unitId === null || next.unitId !== stored.unitId) return false
  const hasNoNewDate = isUndated(next) || isSameDate(stored.from, next.from)
  return omitsQualifier(next, stored) ? hasNoNewDate || isUndated(stored) : hasNoNewDate && levelIndexOf(next) > levelIndexOf(stored)
}

/** A start that is later by up to this many months corrects the stored one. */
const maxCorrectionMonths = 12

/** Checks whether a current office's later start would remove years from the career that the import does not account for. */
export function dropsYears(stored: ImportedFact, next: ImportedFact, imported: readonly ImportedFact[]): boolean {
  if (next.kind !== 'OFFICE' || next.until !== null || [stored, next].some((fact) => isUndated(fact) || isLevelOnly(fact))) return false
  const isBetween = (fact: ImportedFact) =>
    ['OFFICE', 'EXPERIENCE'].includes(fact.kind) && !isLevelOnly(fact) && (fact.until ?? '') > addMonths(stored.from, 1)
  return next.from > addMonths(stored.from, maxCorrectionMonths) && !imported.some(isBetween)
}

/** Checks whether an office has another position, or a title that is more than a short form of the stored one. */
export function isOtherAppointment(stored: ImportedFact, next: ImportedFact): boolean {
  const [old, title] = [String(stored.answers['title']), String(next.answers['title'])]
  const leavesPosition = stored.positionId !== null && next.unitId !== null && next.positionId !== stored.positionId
  return old !== title && (leavesPosition || !covers(old, title))
}

/** Says why an imported office is left out, if the file has more detail. */
export function findPoorerReason(next: ImportedFact, stored: readonly ImportedFact[], today: string): LocalizedText | undefined {
  if (next.kind !== 'OFFICE' || isLevelOnly(next)) return undefined
  const [title, { until }] = [String(next.answers['title']), next]
  if (until === null) {
    const current = stored.filter((fact) => fact.kind === 'OFFICE' && (fact.until ?? today) >= today)
    const grade = factTextGetter(stored.findLast((fact) => fact.kind === 'GRADE' && (fact.until ?? today) >= today))('grade')
    const hasOnlyGrade = current.some(
      ({ unitId, answers }) => unitId !== null && unitId === next.unitId && isUnitOnly(String(answers['title'])),
    )
    // 主任科员 is 二级主任科员 without its step.
    if (hasOnlyGrade && grade !== '' && isUnitOnly(title.replace(grade.slice(2), '')) && !isUnitOnly(title))
      return {
        zh: `“${title}”未写明几级，保留档案中的“${grade}”。`,
        en: `“${title}” does not give the full grade, so “${grade}” stays.`,
      }
    const hasPost = current.some(({ unitId, answers }) => (next.unitId ?? unitId) === unitId && !lacksPost(String(answers['title'])))
    return hasPost && lacksPost(title) && current.every(({ answers }) => answers['title'] !== title)
      ? {
          zh: `“${title}”未写明职务，保留档案中的现任职务。已不再担任的，请办理免职。`,
          en: `“${title}” names no post, so the post on file stays. If it has ended, start a removal.`,
        }
      : undefined
  }
  const within = datedOffices(stored).filter((fact) => !isLevelOnly(fact) && fact.from >= next.from && fact.from < until)
  const first = within.filter(({ from }) => isSameDate(from, next.from))
  return first.length > 0 && within.length > first.length && first.every((fact) => fact.until !== null && !endsTogether(fact, next))
    ? {
        zh: `档案对“${title}”这段时间的记载更详细，保留档案的记载。`,
        en: `The file has more detail on the period of “${title}”, so its entries stay.`,
      }
    : undefined
}
