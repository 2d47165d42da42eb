/** Imports belong to the uploader's post, so a successor takes them over, to finish or undo them. */
import { postHandOverHook } from '#modules/portal/identity'
import { sql } from '#platform'

export const importHandOver = postHandOverHook.implement('imports', (ctx, from, to) =>
  ctx.query(sql`
    update imports.import set account_id = ${to.accountId}, post_id = ${to.id} where account_id = ${from.accountId} and post_id = ${from.id}`),
)
