/** Loads a case for an office with access checks, and validates a user's step before applying it. */
import { isDeepStrictEqual } from 'node:util'
import { andSucceeded, findPlaces, isStaffed } from '#modules/directory/agencies'
import type { takeStep } from '#contract/core/cases'
import type { BodyOf } from '#contract/operation'
import { type Context, DomainError, hashOf, idOf, type Node, type Services, sql } from '#platform'
import { type Answers, given, list, peopleIn, refusalOf } from '#procedures'
import { dayOf } from '#rules'
import { refuseFull } from '../relatedCases.ts'
import { move } from './applyStep.ts'
import { refuse, refuseAmiss, refuseAwayFromCounter } from './validateStep.ts'
import { refuseSecond, refuseStrangers } from '../open.ts'
import { refuseUnlisted } from '../publicCases.ts'
import { asOffice, filedAbout, isKeptFrom, mayRead, namesAnybody, type Reader } from './parties.ts'
import { readCaseDetail, type CaseDetail } from '../caseDetail.ts'

type Keys = Pick<Services, 'secrets'>
type Step = BodyOf<typeof takeStep>

/**
 * Loads a case in which this office has or had a turn, with the sides that it may act for now.
 * @throws DomainError NOT_FOUND
 */
export async function readAt(
  ctx: Context,
  services: Keys,
  node: Node,
  caseId: string,
  lock = false,
): Promise<{ whole: CaseDetail; reader: Reader }> {
  // A stand-in keeps the side between its turns, for the steps that can be taken at any time, until the agency has staff.
  const standsIn = sql`t.stands_in_for is not null and (t.done_on is null or not ${isStaffed(sql`t.stands_in_for`, sql`t.may`)})`
  const turns = await ctx.query(sql<{ county: string; side: string; raised: boolean; counters: string[] }>`
      select t.county, t.side, (t.raised and t.done_on is null) or (${standsIn}) as raised, ${andSucceeded(node.id)} as counters from cases.turn t
      where t.case_id = ${caseId} and t.county in (select k.county from cases.case k where k.id = ${caseId}) and t.node_id = ${node.id}`)
  const [turn] = turns
  if (turn === undefined) throw new DomainError('NOT_FOUND')
  const whole = await readCaseDetail(ctx, services, sql`k.county = ${turn.county} and k.id = ${caseId}`, lock)
  if (isAccused(whole, ctx.account.name) || !mayRead(ctx, whole.defined, node)) throw new DomainError('NOT_FOUND')
  if (filedAbout(whole) === ctx.account.subjectId || (await isKeptFrom(ctx, whole))) throw new DomainError('NOT_FOUND')
  const raised = turns.flatMap(({ side, raised: now }) => (now ? [side] : []))
  const reader = asOffice(ctx, whole, node, raised, turn.counters)
  return { whole: asReadBy(whole, reader, ctx.account.name), reader }
}

/**
 * Checks whether a confidential (`sealed`) case mentions this name. That user cannot read the case by any route until a colleague clears
 * it.
 */
export function isAccused({ defined, rows: [opening, ...later] }: CaseDetail, name: string): boolean {
  if (defined.sealed !== true || later.some(({ step }) => step === defined.clearedBy)) return false
  return namesAnybody(typed(defined, defined.opens.form, opening?.answers ?? {}), name)
}

/**
 * Keeps only the text that the user typed. Server-filled and selected values are dropped, because a village can have the same name as a
 * person.
 */
const typed = ({ forms }: CaseDetail['defined'], form: string | undefined, answers: Answers): Answers =>
  Object.fromEntries(
    Object.entries(answers).filter(([key]) => forms[form ?? '']?.[key]?.type === 'text' && !forms[form ?? '']?.[key]?.brought),
  )

/** Hides an anonymous reporter's later messages from offices that do not currently handle the case, and from a user whom they mention. */
export function asReadBy(whole: CaseDetail, { sides }: Pick<Reader, 'sides'>, name = ''): CaseDetail {
  const { defined, rows } = whole
  if (defined.sealed !== true) return whole
  const isKept = ({ side, step, answers }: CaseDetail['rows'][number]) =>
    defined.sides[side] === 'applicant' && (sides.length === 0 || namesAnybody(typed(defined, defined.steps[step]?.form, answers), name))
  return { ...whole, rows: rows.map((row, n) => (n > 0 && isKept(row) ? { ...row, answers: {} } : row)) }
}

/**
 * Validates and applies a user's step. Repeating an entry id is idempotent.
 * @param node the acting office, or null for the applicant
 */
export async function take(
  ctx: Context,
  services: Services,
  whole: CaseDetail,
  reader: Reader,
  entryId: string,
  { step, answers, seen }: Step,
  node: Node | null,
): Promise<CaseDetail> {
  const defined = whole.defined.steps[step]
  const form = whole.defined.forms[defined?.form ?? ''] ?? {}
  const before = whole.rows.find(({ id }) => id === entryId)
  if (before !== undefined) {
    if (before.step !== step || !isDeepStrictEqual(given(form, before.answers), given(form, answers))) throw new DomainError('ID_TAKEN')
    return whole
  }
  const sides = list(defined?.by ?? []).filter((side) => reader.sides.includes(side))
  const today = dayOf(ctx.now)
  const able = sides.filter((side) => refusalOf(whole.defined, whole.life, { step, side, who: '', on: today }) === undefined)
  // A user on two sides acts first for the side that has not taken this step yet.
  const side = able.find((one) => !whole.rows.some((row) => row.step === step && row.side === one)) ?? able[0] ?? sides[0] ?? ''
  await refuse(ctx, whole, { step, side })
  // An office must have seen all entries, except other departments' parallel steps. Applicants only add to their own case, and are not
  // checked.
  const isBeside = (row: CaseDetail['rows'][number]) =>
    row.side !== side && (row.step === step || (defined?.each === true && list(defined.by).includes(row.side)))
  // Automatic entries that keep the state do not invalidate a step that a worker took offline.
  const isNews = (row: CaseDetail['rows'][number]) =>
    whole.defined.sides[row.side] === 'machine' && whole.defined.steps[row.step]?.to === 'same'
  if (node !== null && !whole.rows.slice(seen).every((row) => isBeside(row) || isNews(row))) throw new DomainError('STALE_VERSION')
  refuseAmiss(whole.defined, side, form, answers, today, whole.life.answers)
  if (node === null) refuseAwayFromCounter(form, answers)
  const [organisation] = whole.organisationId === null ? [] : await findPlaces(ctx, [whole.organisationId])
  if (organisation !== undefined) await refuseStrangers(ctx, organisation, form, answers)
  await refuseUnlisted(ctx, services, form, answers, whole.life.answers, whole.organisationId)
  await refuseFull(ctx, services, whole, step)
  if (peopleIn(answers).length > 0) await refuseSecond(ctx, services, whole, answers)
  ctx.audit({ operation: node === null ? 'cases.moveMyCase' : 'cases.takeStep', county: whole.county, subjectId: whole.id, rows: 1 })
  return move(ctx, services, whole, { entryId, step, side, nodeId: node?.id ?? null, answers })
}

/** Gives an office read access to a case in which it has no task. */
export const letLook = (
  ctx: Context,
  { county, id }: Pick<CaseDetail, 'county' | 'id'>,
  node: Pick<Node, 'id' | 'path'>,
): Promise<unknown> =>
  ctx.query(sql`
    insert into cases.turn (county, id, case_id, side, node_id, path, since, done_on)
    select ${county}, ${idOf(hashOf([id, node.id]))}, ${id}, '', ${node.id}, ${node.path}, platform.today(), platform.today()
    where not exists (select from cases.turn where county = ${county} and case_id = ${id} and node_id = ${node.id}) on conflict do nothing`)

/** Revokes all access to this case that `letLook` granted. */
export const stopLooking = (ctx: Context, { county, id }: Pick<CaseDetail, 'county' | 'id'>): Promise<unknown> =>
  ctx.query(sql`delete from cases.turn where county = ${county} and case_id = ${id} and side = ''`)
