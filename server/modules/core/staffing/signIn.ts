/** Tells a sender whether a post holder can read a message now. Delivery does not depend on it. */
import { type Context, defineSingleHook, type RawBuilder, sql } from '#platform'

/** SQL: account `a` needs no activation code. */
export const accountInUseHook = defineSingleHook<RawBuilder<boolean>>('staffing.accountInUse')

/** SQL: the holder of post `p` can sign in. With SMS, every holder can. */
export function canSignInSql(ctx: Context, canSendSms: boolean): RawBuilder<boolean> {
  const isInUse = ctx.hooks.find(accountInUseHook)
  return canSendSms || isInUse === undefined
    ? sql`true`
    : sql`exists (select from platform.account a where a.id = p.account_id and ${isInUse})`
}
