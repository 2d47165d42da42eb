/** Ends the letter of membership and the copies of a pass that state what a voided change had recorded. */
import { type IssuedDocument, wrongDocumentsHook } from '#modules/directory/members'
import { sql } from '#platform'
import { revokeCopies } from './copies.ts'
import { findLetter, invalidateLetters, isAbsenceOver, selectRegistrations } from './rows.ts'

const letterTitle = { zh: '党员证明信', en: 'Letter of membership' }
const passTitle = { zh: '流动党员活动证', en: 'Floating member’s pass' }

/** Both name the branch, but not the stage. The pass itself follows its registration, so its holder can get a new copy. */
export const wrongPassesHook = wrongDocumentsHook.implement('floating', async (ctx, _services, { memberId, branch, isNoMember, since }) => {
  if (!isNoMember && branch === undefined) return []
  const [open] = await selectRegistrations(ctx, sql`r.member_id = ${memberId} and not ${isAbsenceOver}`)
  if (open === undefined || (!isNoMember && open.homeId !== branch?.id)) return []
  const passes = await ctx.query(sql<{ id: string }>`
    select p.id from floating.pass p where p.county = ${open.county} and p.registration_id = ${open.id} and p.state in ('ACTIVE', 'SUSPENDED')
      and (${isNoMember} or exists (
        select from floating.copy c where c.county = p.county and c.pass_id = p.id and c.status <> 1 and c.made_at >= ${since}))`)
  const documents = passes.map(({ id }): IssuedDocument => ({
    title: passTitle,
    revoke: (writeCtx) => revokeCopies(writeCtx, open.county, id),
  }))
  if ((await findLetter(ctx, open)) !== undefined)
    documents.push({ title: letterTitle, revoke: (writeCtx) => invalidateLetters(writeCtx, open) })
  return documents
})
