/** Works out whose account a typed name and number mean. */
import { randomUUID } from 'node:crypto'
import { findMemberIdByPhone, listUnlinkedMembersByPhone } from '#modules/directory/members'
import {
  type Context,
  DomainError,
  lastUsedOnSql,
  type Node,
  type Services,
  sql,
  validationError,
  isContributorSql,
  isStaffPostSql,
} from '#platform'
import { selectOwnAndSuperiorIds } from '#modules/directory/organisations'

interface Grantee {
  /** The account of the number, or an id for a new one. */
  accountId: string
  /** The account's name, which may differ from the typed name. */
  name: string
  /** The grantee's member record in the branch. */
  subjectId: string | null
  /** The grant would link the member to an account with another name, as when a family shares one number. */
  linksOtherName: boolean
}

/** SQL: account `a` has no record and no post, and was never signed in to. A mistyped grant leaves such an account. */
const isUnused = sql<boolean>`(a.subject_id is null and a.person_id is null and a.password_hash is null
  and ${lastUsedOnSql} is null
  and not exists (select from platform.post p where p.account_id = a.id and (p.until_day is null or p.until_day >= platform.today())))`

const phoneTakenError = (): DomainError =>
  validationError(
    'INVALID',
    'body.phone',
    '该手机号已由另一名党员用于登录，请先在党员信息中填写本人的手机号。',
    'Another member signs in with this number. Enter the holder’s own number in their member record first.',
  )

const otherNameError = (accountName: string): DomainError =>
  validationError(
    'INVALID',
    'body.name',
    `该手机号的账号姓名为${accountName}，请核对姓名和手机号。原姓名有误且从未登录的，请先终止其岗位。`,
    `The account with this number has the name ${accountName}. Check the name and the number. If that name is wrong and the account was never used, end its roles first.`,
  )

/** Names no member, because a security administrator cannot read the roster. */
const otherMemberError = (): DomainError =>
  validationError(
    'INVALID',
    'body.name',
    '党员名册中登记该手机号的不是此人，请核对姓名和手机号。',
    'The roster has this number under another name. Check the name and the number.',
  )

/**
 * Writes nothing.
 * @param checkName refuses a number that belongs to an account or a member with another name; an unused account takes the typed name
 * @throws DomainError INVALID, also if another member signs in with the named member's number
 */
export async function identifyGrantee(
  ctx: Context,
  { secrets }: Services,
  branch: Node,
  { name, phone }: { name: string; phone: string },
  checkName = false,
): Promise<Grantee> {
  const subjectId = await findMemberIdByPhone(ctx, secrets, branch, name, phone)
  const account = await ctx.find(sql<{ id: string; name: string; subjectId: string | null; isUnused: boolean }>`
    select id, name, subject_id, ${isUnused} as is_unused from platform.account a where phone_hash = any(${secrets.lookups('phone', phone)}::bytea[])`)
  if (account === undefined || (checkName && account.isUnused)) {
    const members = checkName ? await listUnlinkedMembersByPhone(ctx, secrets, phone) : []
    if (members.length > 0 && members.every((member) => member.name !== name)) throw otherMemberError()
    return { accountId: account?.id ?? randomUUID(), name, subjectId, linksOtherName: false }
  }
  if (subjectId !== null && account.subjectId !== null && account.subjectId !== subjectId) throw phoneTakenError()
  const linksOtherName = subjectId !== null && account.subjectId === null && account.name !== name
  if (checkName && account.name !== name && !linksOtherName) throw otherNameError(account.name)
  return { accountId: account.id, name: account.name, subjectId, linksOtherName }
}

/** Creates, renames or links the account. Idempotent. @throws DomainError STALE_VERSION if the number got another account meanwhile */
export async function saveGrantee(
  ctx: Context,
  { identity }: Services,
  { accountId, name, subjectId }: Grantee,
  phone: string,
): Promise<void> {
  await identity.renameAccount(ctx, accountId, name)
  if ((await identity.ensureAccount(ctx, { id: accountId, name, phone, subjectId })) !== accountId) throw new DomainError('STALE_VERSION')
}

/**
 * Lists the grantee's account, and the accounts of the same person that hold a post at the node or above. A new account is rolled back
 * while its request waits, so the request itself must name the others.
 */
export async function listOwnAccountIds(ctx: Context, node: Node, accountId: string): Promise<string[]> {
  const others = await ctx.query(sql<{ id: string }>`
    select distinct a.id from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id in (${selectOwnAndSuperiorIds(node.path)}) and ${isStaffPostSql} and a.id <> ${accountId}
      and ${isContributorSql({ accounts: [accountId] })}`)
  return [accountId, ...others.map(({ id }) => id)]
}
