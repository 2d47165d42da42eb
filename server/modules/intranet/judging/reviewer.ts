/** The reviewer's operations. A reviewer sees the anonymised text and their own verdict, but neither the applicant nor other reviewers. */
import type * as contract from '#contract/intranet/judging'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { type Context, DomainError, type Node, put, sql, validationError } from '#platform'
import { conflictOf } from '#rules'
import {
  isAt,
  type Judged,
  type Keys,
  mustBeUndecided,
  readJudged,
  saidIn,
  settle,
  trackOf,
  undecided,
  type Verdict,
} from './application.ts'

type Declared = BodyOf<typeof contract.declareTies>

export const declaredIn = ({ secrets }: Keys, sealed: Buffer): Declared => JSON.parse(secrets.open(sealed)) as Declared

export const findDeclared = (ctx: Context, office: Node): Promise<{ sealed: Buffer } | undefined> =>
  ctx.find(sql<{ sealed: Buffer }>`
    select declared_sealed as sealed from judging.reviewer r where ${isAt('r', office)} and account_id = ${ctx.account.id}`)

interface Seat {
  id: string
  applicationId: string
  dueOn: string | null
  verdict: Verdict | null
  saidSealed: Buffer
  textSealed: Buffer
  opinionSealed: Buffer | null
}

/** Lists the caller's seats on undecided applications, by due date. Omits those from which they are recused. */
export const ownSeats = (ctx: Context, office: Node): Promise<Seat[]> =>
  ctx.query(sql<Seat>`
    select s.id, s.application_id, a.due_on, s.verdict, a.said_sealed, a.text_sealed, s.opinion_sealed
    from judging.seat s join judging.application a on a.county = s.county and a.id = s.application_id
    where ${isAt('s', office)} and s.account_id = ${ctx.account.id} and s.verdict is distinct from 'ASIDE' and a.state = any(${undecided}::text[])
    order by a.due_on, a.id`)

export async function listMyReviews(ctx: Context, keys: Keys, office: Node): Promise<ReturnsOf<typeof contract.listMyReviews>> {
  const declared = await findDeclared(ctx, office)
  const items = (await ownSeats(ctx, office)).map(({ id, dueOn, verdict, saidSealed, textSealed, opinionSealed }) => ({
    id,
    track: trackOf(saidIn(keys, saidSealed)),
    dueOn,
    text: keys.secrets.open(textSealed),
    verdict,
    opinion: opinionSealed === null ? '' : keys.secrets.open(opinionSealed),
  }))
  ctx.audit({ operation: 'judging.listMyReviews', county: office.county, subjectId: null, rows: items.length })
  return { declared: declared === undefined ? null : declaredIn(keys, declared.sealed), items }
}

async function answer(ctx: Context, keys: Keys, office: Node, judged: Judged, verdict: Verdict, opinion: string): Promise<void> {
  await ctx.query(sql`
    update judging.seat set verdict = ${verdict}, opinion_sealed = ${keys.secrets.seal(opinion)}
    where county = ${judged.county} and application_id = ${judged.id} and account_id = ${ctx.account.id}`)
  await settle(ctx, judged)
  ctx.happened('judging.application.reviewed', office, judged.id)
}

/**
 * Saves the reviewer's unit and ties. A resulting conflict recuses them permanently, so guessing an applicant's name costs them that
 * review.
 */
export async function declareTies(ctx: Context, keys: Keys, office: Node, declared: Declared): Promise<void> {
  const before = await findDeclared(ctx, office)
  if (before !== undefined && keys.secrets.open(before.sealed) === JSON.stringify(declared)) return
  const row = {
    county: office.county,
    path: office.path,
    accountId: ctx.account.id,
    declaredSealed: keys.secrets.seal(JSON.stringify(declared)),
  }
  await ctx.query(put('judging.reviewer', ['county', 'path', 'accountId'], row))
  for (const { applicationId, saidSealed } of await ownSeats(ctx, office)) {
    if (conflictOf({ name: ctx.account.name, ...declared }, saidIn(keys, saidSealed)) === undefined) continue
    const judged = await readJudged(ctx, keys, office, applicationId)
    if (undecided.includes(judged.state)) await answer(ctx, keys, office, judged, 'ASIDE', '')
  }
  ctx.happened('judging.reviewer.declared', office, ctx.account.id)
}

/**
 * Saves a verdict. It can be changed until the head decides, but a recusal is final.
 * @throws DomainError INVALID without reasons, WRONG_STATE, NOT_FOUND
 */
export async function putVerdict(
  ctx: Context,
  keys: Keys,
  office: Node,
  seatId: string,
  { verdict, opinion }: BodyOf<typeof contract.putVerdict>,
): Promise<void> {
  const { applicationId } = await ctx.get(sql<{ applicationId: string }>`
    select application_id from judging.seat s where ${isAt('s', office)} and id = ${seatId} and account_id = ${ctx.account.id}`)
  const judged = await readJudged(ctx, keys, office, applicationId)
  const own = judged.seats.find(({ accountId }) => accountId === ctx.account.id)
  if (own?.verdict === verdict && own.opinion === opinion) return
  if (own === undefined || own.verdict === 'ASIDE') throw new DomainError('NOT_FOUND')
  mustBeUndecided(judged)
  if (verdict !== 'ASIDE' && opinion.trim() === '') throw validationError('INVALID', 'body.opinion', '请写几句理由。', 'Give your reasons.')
  await answer(ctx, keys, office, judged, verdict, opinion)
}
