/** Registering and updating a member. The branch's counts are updated in the same transaction. */
import { personNameToPinyin } from '#modules/directory/areas'
import { assertGroupOfBranch, seatsOf, superiorsOf } from '#modules/directory/organisations'
import type { BodyOf } from '#contract/operation'
import type { putMember } from '#contract/directory/members'
import {
  checkIdempotency,
  type Context,
  domainError,
  hashOf,
  type Node,
  save,
  type Services,
  sql,
  validationError,
  versionOf,
} from '#platform'
import { dayOf, maskPhone } from '#rules'
import { isBranch } from '#rules/branches'
import { setAffiliation, correctBranchSince } from './affiliation.ts'
import { candidateSinceSql, findAgeViolation } from './candidateAge.ts'
import { correctMemberStatus } from './correct.ts'
import { lockMemberStatus, standingOf } from './currentStatus.ts'
import { checkDates } from './dates.ts'
import { recordMemberChange } from './ledger.ts'
import { listMonthOnly, type MonthOnly, toMonthOnly } from './monthOnly.ts'
import { parseIdentityNumber, encryptPersonalNumbers } from './personalNumbers.ts'
import {
  requireIdentityChangeApproval,
  requirePhoneChangeApproval,
  loadMemberAccounts,
  hasActiveRecord,
  isMember,
  changeAccountPhone,
  recordedIdentityColumns,
  type RecordedIdentity,
  assertNoProtectedPost,
  syncMembershipPosts,
} from './membership.ts'
import { phoneChangeHook } from './phoneChanges.ts'
import { recountBranch } from './tallies.ts'
import { assertIdentityNumberFree } from './uniqueIdentity.ts'

type Input = BodyOf<typeof putMember>

/** Returns true for the kinds of organisation that have direct members. */
export const holdsMembers = (kind: string): boolean => isBranch({ kind })
export const noDirectMembersError = (name: string) =>
  domainError('KIND_NOT_APPLICABLE', `${name}不直接管理党员，请选择党支部。`, `${name} does not manage members directly. Select a branch.`)

/**
 * Registers or updates a member of this branch. A changed status is treated as a correction. Idempotent.
 * @throws DomainError KIND_NOT_APPLICABLE, IDENTITY_NUMBER_INVALID, IDENTITY_NUMBER_TAKEN, DATES_DISAGREE, STALE_VERSION, ID_TAKEN,
 * PHONE_SHARED, AGREEMENT_NEEDED
 */
export async function saveMember(ctx: Context, services: Services, branch: Node, memberId: string, input: Input): Promise<void> {
  if (!holdsMembers(branch.kind)) throw noDirectMembersError(branch.name)
  const identity = parseIdentityNumber(input.identityNumber)
  const today = dayOf(ctx.now)
  checkDates(input, today)
  const { version, sharesPhone = false, reason: _reason, ...content } = input
  const contentHash = hashOf([branch.id, content])
  const before = await ctx.find(sql<
    {
      version: number
      organisationId: string
      groupId: string | null
      contentHash: Buffer
      phoneHash: Buffer | null
      identityHash: Buffer
      monthOnly: MonthOnly
      isSameBirthday: boolean
      candidateSince: string | null
    } & RecordedIdentity
  >`
    select ${recordedIdentityColumns}, version, organisation_id, group_id, content_hash, phone_hash, identity_hash, month_only,
      born_on = ${input.bornOn} as is_same_birthday, ${candidateSinceSql} as candidate_since from members.member m
    where county = ${branch.county} and id = ${memberId} for update`)
  // A replayed request succeeds even if the member has since moved to another branch.
  if (before?.contentHash.equals(contentHash) === true) return
  checkIdempotency(before, { organisationId: branch.id }, { contentHash }, version)
  const tooYoung = findAgeViolation(input, before?.candidateSince ?? input.branchSince, { on: today, at: branch.county })
  if (tooYoung !== undefined && before?.isSameBirthday !== true)
    throw validationError('DATES_DISAGREE', 'body.bornOn', tooYoung.zh, tooYoung.en)
  if (input.groupId !== null)
    await assertGroupOfBranch(ctx, branch, input.groupId, input.groupId === before?.groupId ? undefined : dayOf(ctx.now))
  const encrypted = encryptPersonalNumbers(services.secrets, identity, input.phone)
  if (before?.identityHash.equals(encrypted.identityHash) !== true)
    await assertIdentityNumberFree(ctx, services, branch, identity, memberId)
  const isOtherPhone = encrypted.phoneHash !== null && before?.phoneHash?.equals(encrypted.phoneHash) !== true
  if (isOtherPhone && !sharesPhone) await assertPhoneNotShared(ctx, services, memberId, input.phone)
  const status = before && (await lockMemberStatus(ctx, branch.county, memberId))
  // A correction that waits for approval must not overwrite a later change of the status.
  if (status) await correctMemberStatus(ctx, services, branch, memberId, { ...input, version: versionOf(standingOf(status)) })
  const person = await loadMemberAccounts(ctx, services, memberId)
  if (before === undefined && !isMember(input)) assertNoProtectedPost(ctx, branch, person)
  let accountToMove: string | undefined
  let isCorrected = false
  if (before !== undefined) {
    const isOther = !services.secrets.lookups('identity', identity).some((hash) => hash.equals(before.identityHash))
    isCorrected = isOther
    const isRenamed = before.name !== input.name
    // The first sign-in uses this number and name, and a committee member can then confirm other people's records.
    const opensSeat = (isOtherPhone || isRenamed) && person.accounts.length === 0 && (await hasCommitteeSeat(ctx, branch, memberId))
    if (isOther || (opensSeat && isRenamed))
      await requireIdentityChangeApproval(ctx, services, branch, memberId, before, input, encrypted, person)
    else {
      // Move the account only if the record still describes the same person.
      if (before.phoneHash && input.phone) accountToMove = await services.identity.findToMove(ctx, memberId, before.phoneHash, input.phone)
      if (accountToMove !== undefined || opensSeat) await requirePhoneChangeApproval(ctx, services, branch, memberId, before, input, person)
    }
  }
  const { identityNumber: _number, phone: _phone, branchSince: since, monthOnlyDates, ...columns } = content
  const dates = { ...columns, branchSince: since ?? before?.monthOnly.branchSince ?? null }
  const monthOnly = toMonthOnly(dates, monthOnlyDates ?? listMonthOnly(dates, before?.monthOnly ?? {}))
  const setsSignInPhone = before !== undefined && isOtherPhone && person.accounts.length === 0
  const chosenBy = accountToMove === undefined ? setsSignInPhone && { phoneBy: ctx.account.id } : { phoneBy: null }
  const member = { ...columns, monthOnly, ...personNameToPinyin(input.name), ...encrypted, formerSealed: null, ...chosenBy, contentHash }
  const { county, id: nodeId, path } = branch
  await ctx.query(save('members.member', before, { county, id: memberId }, member, { organisationId: nodeId, path }))
  if (accountToMove !== undefined && input.phone) await changeAccountPhone(ctx, services, accountToMove, input.phone)
  if (accountToMove !== undefined || setsSignInPhone)
    await ctx.hooks.find(phoneChangeHook)?.record(ctx, services, [{ id: memberId, county, accountId: accountToMove }])
  const place = hasActiveRecord(input) ? { organisationId: branch.id, groupId: input.groupId } : null
  await setAffiliation(ctx, branch.county, memberId, place, before === undefined ? (since ?? today) : today, since !== null)
  if (before !== undefined && since !== null) await correctBranchSince(ctx, branch.county, memberId, branch.id, since)
  await syncMembershipPosts(ctx, services, branch, memberId, input, person)
  if (before === undefined && isMember(input)) {
    const on = since === null ? today : since > (input.joinedOn ?? '') ? since : (input.joinedOn ?? since)
    await recordMemberChange(ctx, { county, memberId, organisationId: nodeId, on, kind: 'REGISTERED', gain: 1 })
  }
  if (isCorrected)
    await recordMemberChange(ctx, {
      county,
      memberId,
      organisationId: nodeId,
      on: today,
      kind: 'CORRECTED',
      gain: 0,
      paper: '更正身份证号',
    })
  await recountBranch(ctx, branch.county, branch.id, branch.path)
  ctx.emit({ type: `members.member.${before === undefined ? 'registered' : 'changed'}`, county, nodeId, path, subjectId: memberId })
  ctx.audit({ operation: 'members.putMember', county: branch.county, subjectId: memberId, rows: 1 })
}

/** Has this member a seat in the committee of their branch, or of one above it? */
async function hasCommitteeSeat(ctx: Context, { id, path }: Node, memberId: string): Promise<boolean> {
  const above = [...(await superiorsOf(ctx, [path])).values()]
  return (await seatsOf(ctx, [id, ...above.map((superior) => superior.id)])).some((seat) => seat.memberId === memberId)
}

/** Copies the caller's new sign-in phone number to their member record, if they have one. */
export async function updateOwnMemberPhone(ctx: Context, { secrets }: Services, phone: string): Promise<void> {
  const member = await ctx.find(sql<{ county: string; nodeId: string; path: string; subjectId: string }>`
    update members.member set phone_sealed = ${secrets.seal(phone)}, phone_hash = ${secrets.lookup('phone', phone)}, phone_masked = ${maskPhone(phone)},
      content_hash = ''::bytea, version = version + 1
    where id = ${ctx.account.subjectId} returning county, organisation_id as "nodeId", path, id as "subjectId"`)
  if (member !== undefined) ctx.emit({ type: 'members.member.changed', ...member })
}

/**
 * Asks for confirmation if another member has this number. Families do share phones, but a typo is more likely, and calls would reach the
 * wrong person.
 * @throws DomainError PHONE_SHARED
 */
async function assertPhoneNotShared(ctx: Context, { secrets }: Services, memberId: string, phone: string | null): Promise<void> {
  const other = await ctx.find(sql<{ name: string }>`
    select m.name from members.member m where m.phone_hash = any(${secrets.lookups('phone', phone ?? '')}::bytea[]) and m.id <> ${memberId}
      and ${ctx.scope.covers(sql`m.path`)} order by m.id limit 1`)
  if (other === undefined) return
  const { name } = other
  const zh = `该手机号已由${name}登记，请核对。确属共用的可继续保存，但仅首位登录者可使用该号码登录。`
  const en = `${name} has left the same number. Check it; if they do share a telephone it can be saved all the same, but only the first of them to sign in can do so with it.`
  throw validationError('PHONE_SHARED', 'body.phone', zh, en)
}
