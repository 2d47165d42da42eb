/** The reviewer's operations. A reviewer sees the anonymised text and their own verdict, but neither the applicant nor other reviewers. */
import type * as contract from '#contract/intranet/judging'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { innerRoles } from '#contract/roles'
import {
  type Context,
  DomainError,
  isContributorSql,
  listPostHolders,
  type Node,
  put,
  sql,
  validationError,
  assertUnchanged,
  versionOf,
} from '#platform'
import { findReviewerConflict } from '#rules'
import {
  belongsToOffice,
  type ApplicationDetail,
  type Keys,
  assertUndecided,
  lockApplication,
  decryptApplication,
  updateReviewState,
  trackLabel,
  undecidedStates,
  type Verdict,
} from './application.ts'
import { listReleasedPageIds } from './releasedPages.ts'

type Declaration = Omit<BodyOf<typeof contract.declareTies>, 'version'>

export const decryptDeclaration = ({ secrets }: Keys, sealed: Buffer): Declaration => JSON.parse(secrets.open(sealed)) as Declaration

export const findDeclaration = (ctx: Context, office: Node): Promise<{ sealed: Buffer } | undefined> =>
  ctx.find(sql<{ sealed: Buffer }>`
    select declared_sealed as sealed from judging.reviewer r where ${belongsToOffice('r', office)} and account_id = ${ctx.account.id}`)

async function readDeclaration(ctx: Context, keys: Keys, office: Node): Promise<Declaration | null> {
  const stored = await findDeclaration(ctx, office)
  return stored === undefined ? null : decryptDeclaration(keys, stored.sealed)
}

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
export const listOwnSeats = (ctx: Context, office: Node): Promise<Seat[]> =>
  ctx.query(sql<Seat>`
    select s.id, s.application_id, a.due_on, s.verdict, a.said_sealed, a.text_sealed, s.opinion_sealed
    from judging.seat s join judging.application a on a.county = s.county and a.id = s.application_id
    where ${belongsToOffice('s', office)} and s.account_id = ${ctx.account.id} and s.verdict is distinct from 'ASIDE' and a.state = any(${undecidedStates}::text[])
    order by a.due_on, a.id`)

export async function listMyReviews(ctx: Context, keys: Keys, office: Node): Promise<ReturnsOf<typeof contract.listMyReviews>> {
  const declared = await readDeclaration(ctx, keys, office)
  const items = await Promise.all(
    (await listOwnSeats(ctx, office)).map(async ({ id, applicationId, dueOn, verdict, saidSealed, textSealed, opinionSealed }) => ({
      id,
      track: trackLabel(decryptApplication(keys, saidSealed)),
      dueOn,
      text: keys.secrets.open(textSealed),
      pageIds: await listReleasedPageIds(ctx, office.county, applicationId),
      verdict,
      opinion: opinionSealed === null ? '' : keys.secrets.open(opinionSealed),
    })),
  )
  ctx.audit({ operation: 'judging.listMyReviews', county: office.county, subjectId: null, rows: items.length })
  return {
    declared,
    declaredVersion: versionOf(declared),
    items: items.map((item) => ({ ...item, version: versionOf({ verdict: item.verdict, opinion: item.opinion }) })),
  }
}

async function saveVerdict(
  ctx: Context,
  keys: Keys,
  office: Node,
  application: ApplicationDetail,
  verdict: Verdict,
  opinion: string,
): Promise<void> {
  await ctx.query(sql`
    update judging.seat set verdict = ${verdict}, opinion_sealed = ${keys.secrets.seal(opinion)}
    where county = ${application.county} and application_id = ${application.id} and account_id = ${ctx.account.id}`)
  await updateReviewState(ctx, application)
  ctx.happened('judging.application.reviewed', office, application.id)
}

/**
 * Saves the reviewer's unit and ties. A resulting conflict recuses them permanently, so guessing an applicant's name costs them that
 * review.
 * @throws DomainError STALE_VERSION
 */
export async function declareTies(
  ctx: Context,
  keys: Keys,
  office: Node,
  { version, ...declared }: BodyOf<typeof contract.declareTies>,
): Promise<void> {
  await assertUnchanged(ctx, {
    key: `ties ${office.id} ${ctx.account.id}`,
    version,
    read: () => readDeclaration(ctx, keys, office),
    next: declared,
  })
  const before = await findDeclaration(ctx, office)
  if (before !== undefined && keys.secrets.open(before.sealed) === JSON.stringify(declared)) return
  const row = {
    county: office.county,
    path: office.path,
    accountId: ctx.account.id,
    declaredSealed: keys.secrets.seal(JSON.stringify(declared)),
  }
  await ctx.query(put('judging.reviewer', ['county', 'path', 'accountId'], row))
  for (const { applicationId, saidSealed } of await listOwnSeats(ctx, office)) {
    if (findReviewerConflict({ name: ctx.account.name, ...declared }, decryptApplication(keys, saidSealed)) === undefined) continue
    const application = await lockApplication(ctx, keys, office, applicationId)
    if (undecidedStates.includes(application.state)) await saveVerdict(ctx, keys, office, application, 'ASIDE', '')
  }
  ctx.happened('judging.reviewer.declared', office, ctx.account.id)
}

/**
 * Saves a verdict. It can be changed until the head decides, but a recusal is final.
 * @throws DomainError INVALID without reasons or from office staff, WRONG_STATE, NOT_FOUND, STALE_VERSION
 */
export async function putVerdict(
  ctx: Context,
  keys: Keys,
  office: Node,
  seatId: string,
  { verdict, opinion, version }: BodyOf<typeof contract.putVerdict>,
): Promise<void> {
  const { applicationId } = await ctx.get(sql<{ applicationId: string }>`
    select application_id from judging.seat s where ${belongsToOffice('s', office)} and id = ${seatId} and account_id = ${ctx.account.id}`)
  const application = await lockApplication(ctx, keys, office, applicationId)
  const own = application.seats.find(({ accountId }) => accountId === ctx.account.id)
  if (own?.verdict === verdict && own.opinion === opinion) return
  if (own === undefined || own.verdict === 'ASIDE') throw new DomainError('NOT_FOUND')
  assertUndecided(application)
  await assertUnchanged(ctx, { key: `verdict ${seatId}`, version, read: async () => ({ verdict: own.verdict, opinion: own.opinion }) })
  if (verdict !== 'ASIDE' && opinion.trim() === '') throw validationError('INVALID', 'body.opinion', '请填写理由。', 'Enter a reason.')
  const isStaff = isContributorSql({ accounts: await listPostHolders(ctx, office.id, innerRoles, { includeSuspended: true }) })
  if (verdict !== 'ASIDE' && (await ctx.find(sql`select from platform.account a where a.id = ${ctx.account.id} and ${isStaff}`)))
    throw validationError(
      'INVALID',
      'body.verdict',
      '您现从事人事工作，可查看申报人姓名，请选择回避。',
      'You now work in personnel and can see applicants’ names. Recuse yourself.',
    )
  await saveVerdict(ctx, keys, office, application, verdict, opinion)
}
