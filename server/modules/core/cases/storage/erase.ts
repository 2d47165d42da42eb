/**
 * Erases a case's personal data. Destroys its key, and so all answers, and removes names, hashes and the link to the applicant. Steps and
 * dates remain.
 */
import { backupDays } from '#modules/core/exchange'
import { type Context, defineSingleHook, type Services, sql, eraseFiles } from '#platform'
import { decryptCaseKey } from './answers.ts'
import { findStepHooks } from '../workflow/stepHooks.ts'
import { unpackCase } from './packed.ts'
import type { CaseDetail } from '../caseDetail.ts'
import { toCaseFiles } from './fileHolds.ts'

/** Runs in the transaction that erases a case of any procedure. */
export const caseErasedHook = defineSingleHook<(ctx: Context, caseId: string) => Promise<void>>('cases.erased')

/**
 * Erases a closed case.
 * @returns the date from which no backup contains the data
 */
export async function eraseCase(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  { county, id, rows, procedure }: Pick<CaseDetail, 'county' | 'id' | 'rows' | 'procedure'>,
): Promise<string> {
  const { applicantId, keySealed, gone } = await ctx.get(sql<{ applicantId: string; keySealed: Buffer | null; gone: string }>`
    select applicant_id, key_sealed, (platform.today() + ${backupDays}::int)::text as gone from cases.case where county = ${county} and id = ${id} and closed_on is not null for update`)
  await unpackCase(ctx, { county, id, key: decryptCaseKey(services, keySealed) })
  await ctx.query(
    sql`update cases.case set key_sealed = null, secret_sealed = null, secret_hash = null, applicant_id = null where county = ${county} and id = ${id}`,
  )
  await ctx.query(sql`update cases.slip set secret_sealed = null, secret_hash = null where case_id = ${id}`)
  // Keep the officers' account ids, but remove the applicant's.
  await ctx.query(sql`
    update cases.entry set answers = null, account_id = case when node_id is not null then account_id end where county = ${county} and case_id = ${id}`)
  await ctx.query(sql`update cases.turn set person_id = null, hands = '{}' where county = ${county} and case_id = ${id}`)
  await ctx.query(sql`delete from cases.concerned where county = ${county} and case_id = ${id}`)
  await eraseFiles(ctx, 'cases.case', [toCaseFiles(id, rows)])
  // Lock the person, because another of their cases may be opened or erased concurrently.
  await ctx.query(sql`select from persons.person where id = ${applicantId} for update`)
  // An unverified identity number came from the person's cases, so remove it with the last one.
  await ctx.query(sql`
    update persons.person set identity_sealed = null, identity_hash = null
    where id = ${applicantId} and proven_on is null and not exists (select from cases.case k where k.applicant_id = ${applicantId})`)
  // A person without an account (served only at a counter) is deleted with their last case.
  await ctx.query(sql`
    delete from persons.person p where p.id = ${applicantId}
      and not exists (select from platform.account where person_id = p.id)
      and not exists (select from cases.case k where k.applicant_id = p.id)`)
  await findStepHooks(ctx, procedure)?.erased?.(ctx, { county, id }, services)
  await ctx.hooks.find(caseErasedHook)?.(ctx, id)
  ctx.audit({ operation: 'cases.eraseCase', county, subjectId: applicantId, rows: 1 })
  return gone
}
