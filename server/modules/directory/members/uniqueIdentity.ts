/** Keeps an identity number unique in the province. */
import { findNode } from '#modules/directory/organisations'
import {
  advisoryLock,
  assertWithinRateLimit,
  type Context,
  DomainError,
  type LocalizedText,
  type Node,
  rateLimit,
  type Services,
  sql,
} from '#platform'

/** Daily limit per account on entering identity numbers that are already registered. */
const maxIdentityHitsPerDay = 10

/**
 * Audits and rate-limits a hit on a registered identity number, because it reveals that a person is or was a member. That person sees it in
 * their access log.
 * @throws DomainError TOO_MANY_ATTEMPTS
 */
export async function recordIdentityHit(ctx: Context, secrets: Services['secrets'], county: string, whose: string | null): Promise<void> {
  ctx.writeDespiteRollback((again) => again.audit({ operation: 'members.putMember', county, subjectId: whose, rows: 0 }))
  await rateLimit(ctx, 'identity-taken', secrets.passing('account', ctx.account.id), maxIdentityHitsPerDay, 86_400)
}

/**
 * Checks that the identity number and member ID are unique in the province. A security definer function bypasses row-level security for the
 * lookup. It runs after taking a lock, so two counties cannot register the same number concurrently.
 */
export async function assertIdentityNumberFree(
  ctx: Context,
  { secrets }: Services,
  branch: Node,
  identity: string,
  memberId: string,
): Promise<void> {
  const hashes = secrets.lookups('identity', identity)
  const who = secrets.passing('account', ctx.account.id)
  // Over the limit, reveal neither hits nor misses.
  await assertWithinRateLimit(ctx, 'identity-taken', who, maxIdentityHitsPerDay, 86_400)
  const [, { taken, whose, county }] = await Promise.all([
    advisoryLock(ctx, hashes.at(-1)?.toString('hex') ?? ''),
    ctx.get(sql<{ taken: 'IDENTITY_NUMBER' | 'ID' | null; whose: string | null; county: string | null }>`
      select taken, whose, county from members.taken(${hashes}::bytea[], ${memberId}, ${branch.county})`),
  ])
  if (taken === null) return
  if (taken === 'ID') throw new DomainError('ID_TAKEN')
  await recordIdentityHit(ctx, secrets, county ?? branch.county, whose)
  const { zh, en } = (await describeExistingMember(ctx, whose)) ?? {
    zh: '该身份证号已登记在册。请核对号码，或联系上级党组织查询该党员的组织关系。',
    en: 'This identity number is already registered. Check it, or ask the superior organisation to find the member.',
  }
  throw new DomainError('IDENTITY_NUMBER_TAKEN', {
    sentence: { zh, en },
    fields: [{ path: 'body.identityNumber', message: `${zh} / ${en}` }],
  })
}

/**
 * Builds a message that names the existing member's branch and suggests a transfer. Returns undefined for a member outside the caller's
 * scope.
 */
async function describeExistingMember(ctx: Context, memberId: string | null): Promise<LocalizedText | undefined> {
  const member = await ctx.find(sql<{ name: string; organisationId: string }>`
    select m.name, m.organisation_id from members.member m where m.id = ${memberId} and ${ctx.scope.covers(sql`m.path`)}`)
  if (member === undefined) return undefined
  const branch = (await findNode(ctx, member.organisationId))?.name ?? ''
  return {
    zh: `${member.name}已在${branch}登记在册，请在其党员信息中点击“转接组织关系”。`,
    en: `${member.name} is already registered in ${branch}. Open the member record and select “Transfer”.`,
  }
}
