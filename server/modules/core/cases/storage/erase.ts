/** Erasing a case: its key is destroyed, and with it every answer; names, hashes and whoever it was of go too. What happened on which day stays. */
import { backupDays } from '#modules/core/exchange'
import { type Context, deleteFiles, ofRecords, type Services, sql } from '#platform'
import { filesIn } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { openKey } from './answers.ts'
import { consequencesOf } from '../workflow/stepHooks.ts'
import { unpack } from './packed.ts'
import { readCaseDetail, type CaseDetail } from '../caseDetail.ts'

/** @param case a closed one @returns the day from which no backup holds it any more */
export async function eraseCase(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  { county, id, rows, procedure }: Pick<CaseDetail, 'county' | 'id' | 'rows' | 'procedure'>,
): Promise<string> {
  const { applicantId, keySealed, gone } = await ctx.get(sql<{ applicantId: string; keySealed: Buffer | null; gone: string }>`
    select applicant_id, key_sealed, (platform.today() + ${backupDays}::int)::text as gone from cases.case where county = ${county} and id = ${id} and closed_on is not null for update`)
  await unpack(ctx, { county, id, key: openKey(services, keySealed) })
  await ctx.query(
    sql`update cases.case set key_sealed = null, secret_sealed = null, secret_hash = null, applicant_id = null where county = ${county} and id = ${id}`,
  )
  await ctx.query(sql`update cases.slip set secret_sealed = null, secret_hash = null where case_id = ${id}`)
  // Which official acted stays; who asked does not.
  await ctx.query(sql`
    update cases.entry set answers = null, account_id = case when node_id is not null then account_id end where county = ${county} and case_id = ${id}`)
  await ctx.query(sql`update cases.turn set person_id = null, hands = '{}' where county = ${county} and case_id = ${id}`)
  await ctx.query(sql`delete from cases.concerned where county = ${county} and case_id = ${id}`)
  // Photos and papers went with the answers.
  const files = new Set(rows.flatMap(({ answers }) => filesIn(answers).map(({ fileId }) => fileId)))
  // The same certificate may have been sent with another case of theirs, at any office, whose answers are sealed too.
  const others = await ctx.query(sql<{ county: string; id: string }>`
    select county, id from cases.case where applicant_id = ${applicantId} and id <> ${id} and key_sealed is not null`)
  for (const other of files.size === 0 ? [] : others) {
    const whole = await ctx.as({ ...ctx.caller, record: other.id }, (part) =>
      readCaseDetail(part, services, sql`k.county = ${other.county} and k.id = ${other.id}`),
    )
    for (const { answers } of whole.rows) for (const { fileId } of filesIn(answers)) files.delete(fileId)
  }
  // A stranger's word erases what strangers sent; a worker's photo may stand in other records too.
  const whose = findProcedure(procedure)?.sealed === true ? sql`account_id = ${ofRecords}` : sql`true`
  await deleteFiles(ctx, sql`id = any(${[...files]}::uuid[]) and ${whose}`)
  // Another case of theirs may be erased or opened at this moment.
  await ctx.query(sql`select from persons.person where id = ${applicantId} for update`)
  // What they only said of themselves they said here.
  await ctx.query(sql`
    update persons.person set identity_sealed = null, identity_hash = null
    where id = ${applicantId} and proven_on is null and not exists (select from cases.case k where k.applicant_id = ${applicantId})`)
  // Somebody who was only served at a counter is known no more once the last of their cases is erased.
  await ctx.query(sql`
    delete from persons.person p where p.id = ${applicantId}
      and not exists (select from platform.account where person_id = p.id)
      and not exists (select from cases.case k where k.applicant_id = p.id)`)
  await consequencesOf(ctx, procedure)?.erased?.(ctx, { county, id }, services)
  ctx.audit({ operation: 'cases.eraseCase', county, subjectId: applicantId, rows: 1 })
  return gone
}
