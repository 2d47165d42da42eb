/** The name that an installation shows in place of the product's own. */
import { type Context, defineSingleHook } from '#platform'

/** Returns the display name, or null if none is set. The setup module implements it. */
export const displayNameHook = defineSingleHook<(ctx: Context) => Promise<string | null>>('identity.displayName')
