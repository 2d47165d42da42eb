/** What stands in the way of a step: its answers, the state of the case, or the person who takes it. */
import { agenciesAbove } from '#modules/directory/agencies'
import { another } from '#modules/directory/organisations'
import { nameDots } from '#modules/directory/members'
import { type Context, DomainError, type Contributors, isOneOf, type LocalizedText, sql, validationError } from '#platform'
import {
  findViolation,
  asked as askedIn,
  type Answers,
  type CompiledCondition,
  chosenIn,
  dueAfter,
  type Form,
  given,
  isOffice,
  type Procedure,
  refusalOf,
  timeInWords,
  timeOf,
} from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { dayOf, nationalDefault } from '#rules'
import { handsIn, handsOf, isDecision, ownersOf, recusedIn } from './parties.ts'
import { type EntryRow, lifeOf, type CaseDetail } from '../caseDetail.ts'
import type { Taken } from './applyStep.ts'

/**
 * @param side who answers @param today absent where only the shape of the answers counts @param before what was answered to earlier forms
 * @throws DomainError INVALID with the question that is answered wrongly
 */
export function refuseAmiss(
  defined: Procedure<CompiledCondition>,
  side: string,
  form: Form<CompiledCondition>,
  answers: Answers,
  today?: string,
  before?: Answers,
): void {
  const fault = findViolation(form, answers, { today, byOffice: isOffice(defined.sides[side]) }, before) ?? tooFar(form, answers, today)
  if (fault !== undefined) throw validationError('INVALID', `body.answers.${fault.key}`, fault.sentence.zh, fault.sentence.en)
}

/** What only a clerk is asked, nobody says of their own case. @throws DomainError INVALID */
export function refuseAwayFromCounter(form: Form<CompiledCondition>, answers: Answers): void {
  const key = Object.keys(given(form, answers)).find((one) => form[one]?.atCounter === true)
  if (key !== undefined)
    throw validationError('INVALID', `body.answers.${key}`, '这一项只在窗口填写，请去掉。', 'Only a counter answers this; leave it out.')
}

/** A day that lies further from today than its rule allows. It is judged here, since phones do not carry the rules. */
function tooFar(form: Form<CompiledCondition>, answers: Answers, today: string | undefined): ReturnType<typeof findViolation> {
  for (const [key, { within }] of askedIn(form, answers)) {
    const day = answers[key]
    if (within === undefined || today === undefined || typeof day !== 'string') continue
    const time = timeOf(within, { ...nationalDefault, on: today })
    const [first, last] = day < today ? [day, today] : [today, day]
    if (last <= (dueAfter(first, time, [], nationalDefault.at)?.day ?? last)) continue
    const { zh, en } = timeInWords(time)
    return { key, sentence: { zh: `离今天超过${zh}了，请核对年份`, en: `This is more than ${en} from today; check the year` } }
  }
  return undefined
}

/** Whoever took these steps as the same person as the caller counts as the caller (guards.ts). */
async function asOnePerson(ctx: Context, rows: readonly EntryRow[]): Promise<EntryRow[]> {
  const { id } = ctx.account
  const others = [...new Set(rows.flatMap(({ accountId }) => (accountId === null || accountId === id ? [] : [accountId])))]
  if (others.length === 0) return [...rows]
  const me: Contributors = { accounts: [id] }
  const same = await ctx.query(
    sql<{ id: string }>`select a.id from platform.account a where a.id = any(${others}::uuid[]) and ${isOneOf(me)}`,
  )
  return rows.map((row) => (same.some((one) => one.id === row.accountId) ? { ...row, accountId: id } : row))
}

/** What may stand in a name and changes nobody. */
const beside = ` \t\u3000\u00a0。-_,，、${nameDots}`

/**
 * Nobody handles what they asked for, nor what is about them by their number. Where something is decided the same name is enough: a number that somebody only
 * claimed says nothing.
 * @throws DomainError SAME_PERSON
 */
export async function refuseOwn(
  ctx: Context,
  whole: CaseDetail,
  decides: boolean,
  act: Pick<Taken, 'step' | 'side'> = { step: '', side: '' },
): Promise<void> {
  // What it is about may be somebody's own as well: an objection to them, a place that was given to them.
  const about = [whole.id, ...chosenIn(whole.life.answers).map(([, { entryId }]) => entryId)]
  const { personId, subjectId, name } = ctx.account
  const isNamed = sql`(c.member_id = ${subjectId} or ((c.member_id is null or ${subjectId}::uuid is null) and translate(c.name, ${beside}, '') = translate(${name}, ${beside}, '')))`
  const own = sql`(c.identity_hash = (select identity_hash from persons.person where id = ${personId}) or (${decides} and ${isNamed}))`
  const { isOwn } = await ctx.get(sql<{ isOwn: boolean }>`
    select exists (select from platform.account a where a.id = ${ctx.account.id} and ${isOneOf(handsOf(ownersOf(whole, decides)))})
      or exists (select from cases.case k join cases.concerned c on c.county = k.county and c.case_id = k.id
        where k.id = any(${about}::uuid[]) and ${own}) as is_own`)
  if (isOwn)
    throw await samePerson(ctx, whole, act, {
      zh: '这是您本人的办件，须由另一个人办理。',
      en: 'This case is your own; another person handles it.',
    })
}

/** The refusal, with who may do it instead where that is known. */
async function samePerson(
  ctx: Context,
  whole: CaseDetail,
  { step, side: name }: Pick<Taken, 'step' | 'side'>,
  why: LocalizedText,
): Promise<DomainError> {
  const [office, side] = [whole.offices.get(name), whole.defined.sides[name]]
  const asked = office !== undefined && isOffice(side) && 'may' in side
  const place = office && { ...office, above: await agenciesAbove(ctx, office.path) }
  const others =
    asked && place ? await another(ctx, place, side.may, handsOf([...handsIn(whole, [step]), ctx.account.id])).instead?.() : undefined
  return new DomainError('SAME_PERSON', { sentence: { zh: `${why.zh}${others?.zh ?? ''}`, en: `${why.en} ${others?.en ?? ''}`.trim() } })
}

/** @throws DomainError WRONG_STATE, SAME_PERSON with what stands in the way */
export async function refuse(ctx: Context, whole: CaseDetail, { step, side }: Pick<Taken, 'step' | 'side'>): Promise<void> {
  if (whole.keySealed === null) throw new DomainError('ENDED')
  const { each, notWhoDid, unless, recuses } = whole.defined.steps[step] ?? {}
  if (unless !== undefined) await refuseWhileOpen(ctx, whole, unless)
  const apart = notWhoDid !== undefined || each === true || recusedIn(whole).length > 0
  if (isOffice(whole.defined.sides[side]) && recuses !== true) await refuseOwn(ctx, whole, isDecision(whole.defined, step), { step, side })
  const who = ctx.caller.account?.id ?? ''
  const life = apart && who !== '' ? lifeOf(whole.defined, await asOnePerson(ctx, whole.rows), whole.county) : whole.life
  const act = { step, side, who, on: dayOf(ctx.now), at: ctx.now.toISOString() }
  const sentence = refusalOf(whole.defined, life, act)
  if (sentence === undefined) return
  const bySomebodyElse = apart && refusalOf(whole.defined, life, { ...act, who: '' }) === undefined
  throw bySomebodyElse ? await samePerson(ctx, whole, { step, side }, sentence) : new DomainError('WRONG_STATE', { sentence })
}

/** @throws DomainError WRONG_STATE */
async function refuseWhileOpen(ctx: Context, { id }: CaseDetail, procedure: string): Promise<void> {
  const others = await ctx.query(sql`select from cases.case where about_id = ${id} and procedure = ${procedure} and closed_on is null`)
  const { zh, en } = findProcedure(procedure)?.words ?? { zh: '', en: '' }
  if (others.length === 0) return
  const sentence = { zh: `还有${others.length}件“${zh}”没有办结，先办完再定。`, en: `“${en}”: ${others.length} must be answered first.` }
  throw new DomainError('WRONG_STATE', { sentence })
}
