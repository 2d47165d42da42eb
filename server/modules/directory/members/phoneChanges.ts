/** Without SMS, a member whose sign-in number has changed needs an activation code. The activation module implements the hook. */
import type { IssuedCodes } from '#contract/administration/activation'
import { type Context, defineSingleHook, type Services } from '#platform'

export interface PhoneChangeHooks {
  /** Notes that these members need a code. `accountId` names an account that was signed out with a second person's approval. */
  record(
    ctx: Context,
    services: Services,
    members: readonly { id: string; county: string; accountId?: string | undefined }[],
  ): Promise<void>
  /** Issues the code that a member needs, if the caller may do so alone. @returns the field to add to the response */
  issueCode(ctx: Context, services: Services, memberId: string): Promise<{ activation?: IssuedCodes }>
}

export const phoneChangeHook = defineSingleHook<PhoneChangeHooks>('members.phoneChange')
