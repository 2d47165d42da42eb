/** Works out whose account a typed name and number mean. */
import { randomUUID } from 'node:crypto'
import { findMemberIdByPhone, listUnlinkedMembersByPhone } from '#modules/directory/members'
import { type Context, DomainError, type Node, type Services, sql, validationError } from '#platform'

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
    `该手机号的账号姓名为${accountName}，请核对姓名和手机号。`,
    `The account with this number has the name ${accountName}. Check the name and the number.`,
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
 * @param checkName refuses a number that belongs to an account or a member with another name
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
  const account = await ctx.find(sql<{ id: string; name: string; subjectId: string | null }>`
    select id, name, subject_id from platform.account where phone_hash = any(${secrets.lookups('phone', phone)}::bytea[])`)
  if (account === undefined) {
    const members = checkName ? await listUnlinkedMembersByPhone(ctx, secrets, phone) : []
    if (members.length > 0 && members.every((member) => member.name !== name)) throw otherMemberError()
    return { accountId: randomUUID(), name, subjectId, linksOtherName: false }
  }
  if (subjectId !== null && account.subjectId !== null && account.subjectId !== subjectId) throw phoneTakenError()
  const linksOtherName = subjectId !== null && account.subjectId === null && account.name !== name
  if (checkName && account.name !== name && !linksOtherName) throw otherNameError(account.name)
  return { accountId: account.id, name: account.name, subjectId, linksOtherName }
}

/** Creates or links the account. Idempotent. @throws DomainError STALE_VERSION if the number got another account meanwhile */
export async function saveGrantee(
  ctx: Context,
  { identity }: Services,
  { accountId, name, subjectId }: Grantee,
  phone: string,
): Promise<void> {
  if ((await identity.ensureAccount(ctx, { id: accountId, name, phone, subjectId })) !== accountId) throw new DomainError('STALE_VERSION')
}
