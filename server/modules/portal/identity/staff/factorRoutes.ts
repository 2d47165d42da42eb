/** A user's own second factors and idle lock. `assertMeetsSignInPolicy` decides at which step of a sign-in each operation is open. */
import * as contract from '#contract/portal/secondFactors'
import {
  addFactor,
  auditWithAddress,
  type Context,
  DomainError,
  domainError,
  done,
  findPhoneKey,
  finishPasskeyEnrolment,
  finishTotpEnrolment,
  handle,
  hasPhoneKeySql,
  listFactors,
  type LocalizedText,
  lockSession,
  postponeIdleLock,
  removeFactor,
  replaceRecoveryCodes,
  requireRecentFactor,
  type RouteHandler,
  type Services,
  sql,
  startPasskeyEnrolment,
  startPasskeyVerification,
  startTotpEnrolment,
  supportsPasskeys,
  verifyFactor,
} from '#platform'
import { displayNameHook } from './displayName.ts'
import { notifyOwner, warnOfRepeatedFailures } from './notifications.ts'
import { mayBindPhoneKey } from './phoneKeyOffer.ts'
import { isStaff } from './signIn.ts'

function assertStaff(ctx: Context): void {
  if (!isStaff(ctx))
    throw domainError('STAFF_ONLY', '两步验证仅适用于工作人员，您无需设置。', 'Second factors are for staff only. You do not need one.')
}

/** A new factor replaces the phone key, which is also the account's first factor. @throws DomainError WRONG_STATE */
async function assertKeepsFirstFactor(ctx: Context): Promise<void> {
  const hasKeyOnly = sql`select from platform.account a where a.id = ${ctx.account.id} and a.password_hash is null and ${hasPhoneKeySql}`
  if ((await ctx.find(hasKeyOnly)) === undefined) return
  throw domainError('WRONG_STATE', '添加后简易登录即失效，请先设置登录密码。', 'A new factor ends the phone sign-in. Set a password first.')
}

export function factorRoutes(services: Services): RouteHandler[] {
  const { secrets } = services
  /** The name in an authenticator, which may hold an entry for each zone. In a TOTP address, a colon would end it. */
  async function getSiteName(ctx: Context): Promise<string> {
    const displayName = await ctx.hooks.find(displayNameHook)?.(ctx)
    return `${displayName?.replaceAll(':', ' ') || '一公里'}${services.zone === 'intranet' ? '（内网）' : ''}`
  }
  const refreshSessions = (ctx: Context): void => ctx.after(() => services.forget(ctx.account.id))

  async function authorizeChange(ctx: Context): Promise<void> {
    // Former staff are outside the policy, and cannot present a factor.
    if (ctx.account.staffSession === undefined) return
    refreshSessions(ctx)
    await requireRecentFactor(ctx)
  }

  async function recordChange(ctx: Context, operationId: string, title: LocalizedText, factorName = ''): Promise<void> {
    auditWithAddress(ctx, operationId, ctx.account.id, { detail: factorName })
    await notifyOwner(ctx, ctx.account.id, title)
    refreshSessions(ctx)
  }

  return [
    handle(contract.listFactors, async (ctx, { origin }) => {
      const items = (await listFactors(ctx)).map(({ id, kind, name, createdAt }) => ({ id, kind, name, createdAt }))
      const { count } = await ctx.get(sql<{ count: number }>`
        select count(*)::int from platform.recovery_code where account_id = ${ctx.account.id}`)
      const hasScreenLock = (await findPhoneKey(ctx, secrets, ctx.account.id))?.hasScreenLock === true
      const offersPhoneKey = await mayBindPhoneKey(ctx, services, ctx.account.id)
      const phoneKey = { ...(hasScreenLock && { hasScreenLock }), ...(offersPhoneKey && { offersPhoneKey }) }
      return { items, recoveryCodesLeft: count, passkeysAvailable: supportsPasskeys(origin), ...phoneKey }
    }),
    handle(contract.startTotp, async (ctx) => {
      assertStaff(ctx)
      await assertKeepsFirstFactor(ctx)
      await authorizeChange(ctx)
      return startTotpEnrolment(ctx, secrets, await getSiteName(ctx))
    }),
    handle(contract.addTotp, async (ctx, { body }) => {
      const recoveryCodes = await addFactor(ctx, await finishTotpEnrolment(ctx, secrets, body.code, body.name))
      await recordChange(ctx, contract.addTotp.id, { zh: '已绑定动态口令', en: 'An authenticator app was added' }, body.name)
      return { recoveryCodes }
    }),
    handle(contract.startPasskey, async (ctx, { origin }) => {
      assertStaff(ctx)
      await assertKeepsFirstFactor(ctx)
      await authorizeChange(ctx)
      return { options: await startPasskeyEnrolment(ctx, secrets, origin, await getSiteName(ctx)) }
    }),
    handle(contract.addPasskey, async (ctx, { body, origin }) => {
      const recoveryCodes = await addFactor(ctx, await finishPasskeyEnrolment(ctx, secrets, origin, body.response, body.name))
      await recordChange(ctx, contract.addPasskey.id, { zh: '已添加通行密钥', en: 'A passkey was added' }, body.name)
      return { recoveryCodes }
    }),
    handle(contract.removeFactor, async (ctx, { params }) => {
      await authorizeChange(ctx)
      const factor = (await listFactors(ctx)).find(({ id }) => id === params.factorId)
      await removeFactor(ctx, params.factorId)
      return done(
        recordChange(ctx, contract.removeFactor.id, { zh: '已移除一种两步验证方式', en: 'A second factor was removed' }, factor?.name),
      )
    }),
    handle(contract.renewRecoveryCodes, async (ctx) => {
      if ((await listFactors(ctx)).length === 0)
        throw domainError('FACTOR_REQUIRED', '请先绑定动态口令或添加通行密钥。', 'Add an authenticator app or a passkey first.')
      await authorizeChange(ctx)
      await recordChange(ctx, contract.renewRecoveryCodes.id, { zh: '恢复码已重新生成', en: 'Your recovery codes were replaced' })
      return { recoveryCodes: await replaceRecoveryCodes(ctx) }
    }),
    handle(contract.requestPasskeyChallenge, async (ctx, { origin }) => ({
      options: await startPasskeyVerification(ctx, secrets, origin),
    })),
    handle(contract.verifyFactor, async (ctx, { body, origin }) => {
      assertStaff(ctx)
      await verifyFactor(ctx, secrets, origin, body).catch(async (error: unknown) => {
        // This refusal commits its writes.
        if (error instanceof DomainError && error.code === 'FACTOR_REFUSED') await warnOfRepeatedFailures(ctx, secrets)
        throw error
      })
      if (body.recoveryCode !== undefined)
        await notifyOwner(ctx, ctx.account.id, { zh: '已使用一个恢复码', en: 'A recovery code was used' })
      refreshSessions(ctx)
      return { done: true as const }
    }),
    handle(contract.postponeLock, (ctx) => done(postponeIdleLock(ctx))),
    handle(contract.lockSession, (ctx) => {
      if (ctx.account.staffSession !== undefined) refreshSessions(ctx)
      return done(lockSession(ctx))
    }),
  ]
}
