/** Erases a person's data by the rules of `dataRules.ts`, and closes accounts. */
import { type CaseDetail, eraseCase } from '#modules/core/cases'
import { getTopOrganisation } from '#modules/directory/organisations'
import { type Context, DomainError, domainError, sql } from '#platform'
import { dataRules } from './dataRules.ts'
import { covers, type ErasureScope, type Keys, listDeletions, type OwnCase } from './erasurePlan.ts'
import { formRepliesHook } from './formReplies.ts'
import { recordErasure } from './journal.ts'
import type { DataSubject } from './subject.ts'

const closedAccountName = '已注销用户'

/**
 * Offices must end first, through the operations that protect the last administrator.
 * @throws DomainError WRONG_STATE
 */
export function assertClosable({ holdsOffice }: DataSubject): void {
  if (!holdsOffice) return
  throw domainError(
    'WRONG_STATE',
    '该账号仍有工作岗位，请先办理岗位交接或终止，再注销账号。',
    'This account still holds a staff role. Hand it over or end it before closing the account.',
  )
}

/** Erases a closed case of any office. */
export const eraseAnyCase = (ctx: Context, keys: Keys, detail: CaseDetail): Promise<string> =>
  ctx.as({ ...ctx.caller, record: detail.id }, (recordCtx) => eraseCase(recordCtx, keys, detail))

/**
 * Erases the cases that need not be kept. Each gets its own journal entry.
 * @returns the same cases. One that its procedure refuses to erase, such as a recent payment, gets that reason to be kept.
 */
export async function eraseUnlessKept(ctx: Context, keys: Keys, cases: readonly OwnCase[]): Promise<OwnCase[]> {
  const result: OwnCase[] = []
  for (const own of cases) {
    try {
      if (own.keptBecause === undefined) await eraseAnyCase(ctx, keys, own.detail)
      result.push(own)
    } catch (error) {
      if (!(error instanceof DomainError) || error.code !== 'WRONG_STATE') throw error
      result.push({ ...own, keptBecause: error.sentence })
    }
  }
  return result
}

/** The row stays, because other records refer to it. Its id replaces the phone number, which can then register again. */
async function closeAccount(ctx: Context, { secrets }: Keys, { accountId, personId, memberId }: DataSubject): Promise<void> {
  // Sign-in reads this row (`identity/returningMembers.ts`). It belongs to no county, because the member can move.
  if (memberId !== null) ctx.audit({ operation: 'privacy.account.closed', county: '000000', subjectId: memberId, rows: 1 })
  await ctx.query(sql`
    update platform.account set closed_at = ${ctx.now}, name = ${closedAccountName}, password_hash = null, subject_id = null, person_id = null,
      accepted_password_hashes = default, suspension_reason = null,
      phone_sealed = ${secrets.seal(accountId)}, phone_hash = ${secrets.lookup('phone', accountId)} where id = ${accountId}`)
  await ctx.query(sql`
    update platform.session set revoked_at = coalesce(revoked_at, ${ctx.now}), device_name = '-' where account_id = ${accountId}`)
  await ctx.query(sql`
    update platform.post set until_day = platform.today() - 1, from_day = least(from_day, platform.today() - 1)
    where account_id = ${accountId} and (until_day is null or until_day >= platform.today())`)
  await ctx.query(
    sql`delete from persons.person where id = ${personId} and not exists (select from cases.case where applicant_id = ${personId})`,
  )
  // Other open requests keep their text until they are answered.
  await ctx.query(
    sql`update privacy.request set details_sealed = null, reply_sealed = null where account_id = ${accountId} and state <> 'OPEN'`,
  )
}

/**
 * Erases everything in the scope except cases, and journals it under the request's id.
 * @throws DomainError WRONG_STATE if an account to be closed holds an office
 */
export async function eraseSubjectData(
  ctx: Context,
  keys: Keys,
  subject: DataSubject,
  scope: ErasureScope & { id: string },
): Promise<void> {
  const { accountId } = subject
  const isClosure = scope.kind === 'CLOSE_ACCOUNT'
  if (isClosure) assertClosable(subject)
  if (covers(scope, 'FORMS')) await ctx.hooks.find(formRepliesHook)?.erase(ctx, keys, accountId)
  for (const rule of dataRules.filter(({ erasure }) => covers(scope, erasure)))
    for (const rows of listDeletions(ctx, rule, subject)) await ctx.query(sql`delete from ${rows}`)
  if (isClosure) await closeAccount(ctx, keys, subject)
  await recordErasure(ctx, { id: scope.id, kind: scope.kind, category: scope.category, targetId: accountId })
  ctx.happened(isClosure ? 'privacy.account.closed' : 'privacy.data.erased', await getTopOrganisation(ctx), accountId)
}
