import type { getShown } from '#contract/core/publicCases'
import type { ReturnsOf } from '#contract/operation'
import type { Context } from '#platform'
import { requestFormHook } from './requests.ts'

type PublicCase = ReturnsOf<typeof getShown>

/** Points the answer button of a request's notice at its form, if it has one. Other published cases are returned unchanged. */
export async function withFormLink(ctx: Context, notice: PublicCase): Promise<PublicCase> {
  const { post } = ctx.caller
  if (notice.procedure !== 'info-request' || post === null) return notice
  const form = await ctx.hooks.find(requestFormHook)?.findSubmission(ctx, notice.id, post.node.id)
  return { ...notice, leads: notice.leads.map((lead) => (form && lead.procedure === 'info-answer' ? { ...lead, href: form.href } : lead)) }
}
