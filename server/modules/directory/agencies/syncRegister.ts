/** The register of stations has an entry for each agency. It is a later module, so it hands down the function that updates them. */
import { type Context, defineSingleHook } from '#platform'

type Sync = (ctx: Context, changedIds: readonly string[]) => Promise<void>

export const registerSyncHook = defineSingleHook<Sync>('agencies.registerSync')

/** Adds the entries that are missing, and copies the name and contact data of the changed agencies into theirs. */
export const syncRegister: Sync = async (ctx, changedIds) => ctx.hooks.find(registerSyncHook)?.(ctx, changedIds)
