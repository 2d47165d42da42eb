/**
 * The register of stations has an entry for each agency. This module cannot import the registers module, so the update function is
 * injected.
 */
import { type Context, defineSingleHook } from '#platform'

type Sync = (ctx: Context, changedIds: readonly string[]) => Promise<void>

export const registerSyncHook = defineSingleHook<Sync>('agencies.registerSync')

/** Adds missing register entries, and copies the name and contact data of the changed agencies into their entries. */
export const syncRegister: Sync = async (ctx, changedIds) => ctx.hooks.find(registerSyncHook)?.(ctx, changedIds)
