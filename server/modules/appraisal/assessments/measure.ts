/** From the records of a unit to what its indicators find, and back to the rows. */
import type { z } from 'zod'
import type { Scheme } from '#contract/appraisal/assessments'
import { type FactQuery, type FactRows, factsIn, type UnitStanding } from '#contract/appraisal/facts'
import { type Context, validationError, invalidCursor } from '#platform'
import { fullMarks, type Measured, reckon } from '#rules'
import { recordsOf } from './facts.ts'
import { compile, type Figures, Mistake } from './scheme/formula.ts'
import { type Assessment, type Session, whenOf } from './read.ts'

type Indicator = z.output<typeof Scheme>['indicators'][number]
type Records = ReturnType<typeof recordsOf>

/** @throws Mistake */
export const formulaOf = ({ kind, formula = '' }: Indicator) => compile(formula, kind === 'VETO' ? 'yes/no' : 'number')

const computed = ({ indicators }: z.output<typeof Scheme>) => indicators.filter(({ formula }) => formula !== undefined)
const factsOf = (scheme: z.output<typeof Scheme>) => [...new Set(computed(scheme).flatMap(({ formula }) => factsIn(formula)))]

/** A share from 0 to 1, points, or yes and no, as `Measured` has them. Half up; what the machine adds to a decimal fraction is taken off first. */
function inHundredths({ kind }: Indicator, value: number | null): number | null {
  if (value === null || kind === 'VETO') return value
  return Math.round(Number(Math.min(Math.max(value * (kind === 'RECORDS' ? fullMarks : 100), 0), fullMarks).toFixed(6)))
}

/** In a draft a formula may have a mistake; it finds nothing. */
function foundBy(indicator: Indicator, figures: Figures): number | null {
  try {
    return inHundredths(indicator, formulaOf(indicator)(figures))
  } catch (error) {
    if (error instanceof Mistake) return null
    throw error
  }
}

export async function measureBy(scheme: z.output<typeof Scheme>, records: Records): Promise<Measured> {
  const figures: Figures = Object.fromEntries(await Promise.all(factsOf(scheme).map(async (fact) => [fact, (await records(fact)).length])))
  return { ...figures, ...Object.fromEntries(computed(scheme).map((each) => [each.code, foundBy(each, figures)])) }
}

/**
 * What the records show now: by the code of each indicator that has a formula what it finds, and by the name of each fact its number (a code has no small
 * letters). So whoever keeps it keeps the figures it was made of.
 */
export const measure = (ctx: Context, { scheme, year }: Assessment, { path }: Session): Promise<Measured> =>
  measureBy(scheme, recordsOf(ctx, path, year))

/** As the session has kept it, or until then as the records are. */
export async function standingOf(ctx: Context, assessment: Assessment, session: Session): Promise<z.output<typeof UnitStanding>> {
  const measured = session.measured ?? (await measure(ctx, assessment, session))
  return { measured, isFrozen: session.measured !== null, reckoning: reckon(assessment.scheme, measured, [], whenOf(assessment)) }
}

/** The rows of a fact as the records are now: what lacks first, then by day. @throws DomainError INVALID for one that the scheme does not read */
export async function listFactRows(
  ctx: Context,
  { scheme, year }: Assessment,
  { path }: Session,
  { fact, cursor = '0', limit }: z.output<typeof FactQuery>,
): Promise<z.output<typeof FactRows>> {
  if (!/^\d{1,7}$/.test(cursor)) throw invalidCursor()
  if (!factsOf(scheme).includes(fact))
    throw validationError('INVALID', 'query.fact', '这个方案不看这项记录。', 'This scheme does not read that fact.')
  const rows = (await recordsOf(ctx, path, year)(fact)).toSorted((a, b) => Number(b.lacks) - Number(a.lacks) || a.day.localeCompare(b.day))
  const end = Number(cursor) + limit
  const items = rows.slice(Number(cursor), end).map(({ kinds: _kinds, ...row }) => row)
  return { items, next: end < rows.length ? String(end) : null, count: rows.length }
}
