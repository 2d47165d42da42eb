/** The rules for a new password, and the rating of one from before the sign-in policy. */
import { areaNames } from '#modules/directory/areas'
import { getTopOrganisation } from '#modules/directory/organisations'
import {
  acceptPassword,
  assertStrongPassword,
  type Context,
  isStrongPassword,
  type PasswordOwner,
  type RunInTransaction,
  type Services,
  sql,
  validationError,
  verifyPassword,
} from '#platform'
import { displayNameHook } from './displayName.ts'
import { getAccountName, isUnderSignInPolicy } from './signIn.ts'

/** Returns what a guesser knows about a staff account, or undefined if the sign-in policy does not cover it. */
export async function findPasswordOwner(ctx: Context, services: Services, accountId: string): Promise<PasswordOwner | undefined> {
  if (!(await isUnderSignInPolicy(ctx, services, accountId))) return undefined
  const nodes = [await getTopOrganisation(ctx), ...(await services.identity.posts(ctx, accountId)).map(({ node }) => node)]
  const areas = await areaNames(ctx, [...new Set(nodes.map(({ county }) => county))])
  const displayName = await ctx.hooks.find(displayNameHook)?.(ctx)
  return {
    name: await getAccountName(ctx, accountId),
    phone: await services.identity.phoneOf(ctx, accountId),
    localNames: [displayName ?? '', ...areas.values(), ...nodes.map(({ name }) => name)],
  }
}

interface StoredPasswords {
  id: string
  passwordHash: string | null
  isIssued: boolean
  isAccepted: boolean
  acceptedPasswordHashes: string[]
}

const passwordError = (zh: string, en: string): Error => validationError('INVALID', 'body.password', zh, en)

/**
 * A new password must differ from an issued one. Under the sign-in policy it must be strong, and differ from the last five.
 * @returns whether it passed the policy's check
 * @throws DomainError INVALID
 */
export async function validateNewPassword(within: RunInTransaction, services: Services, password: string): Promise<boolean> {
  const { id, passwordHash, isIssued, isAccepted, acceptedPasswordHashes, owner } = await within(async (ctx) => ({
    ...(await ctx.get(sql<StoredPasswords>`
      select id, password_hash, must_change_password as is_issued, password_accepted_at is not null as is_accepted, accepted_password_hashes
      from platform.account where id = ${ctx.account.id}`)),
    owner: await findPasswordOwner(ctx, services, ctx.account.id),
  }))
  if (isIssued && (await verifyPassword('known', id, passwordHash, password)))
    throw passwordError('新密码不能与初始密码相同。', 'Choose a password other than the initial one.')
  if (owner === undefined) return false
  await assertStrongPassword(password, owner)
  for (const hash of new Set([...(isAccepted ? [passwordHash] : []), ...acceptedPasswordHashes]))
    if (await verifyPassword('known', id, hash, password))
      throw passwordError('新密码不能与最近 5 次使用的密码相同。', 'Choose a password other than your last five.')
  return true
}

/** Accepts a verified password from before the policy if it is strong. Its stored hash cannot be rated, so this happens at sign-in. */
export async function rateExistingPassword(
  within: RunInTransaction,
  services: Services,
  accountId: string,
  password: string,
): Promise<void> {
  const owner = await within(async (ctx) => {
    const unrated = await ctx.find(sql`select from platform.account where id = ${accountId} and password_accepted_at is null`)
    return unrated === undefined ? undefined : findPasswordOwner(ctx, services, accountId)
  })
  if (owner !== undefined && (await isStrongPassword(password, owner))) await within((ctx) => acceptPassword(ctx, accountId))
}
