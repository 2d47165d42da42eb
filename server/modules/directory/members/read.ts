/** Reading members one at a time; every personal read is audited. */
import type { z } from 'zod'
import type { Member } from '#contract/directory/members'
import { type Context, DomainError, type Node, Scope, type Services, sql, versionOf } from '#platform'
import { listRecordWarnings } from '#rules'
import { standingOf } from './currentStatus.ts'
import { parseIdentityNumber } from './personalNumbers.ts'
import { allColumns, serializeMember, serializeMemberRow, rowColumns, type MemberDbRow, type MemberListDbRow } from './rows.ts'

/**
 * Loads a member of this node or its descendants. Warnings are derived here, so they cover every path that wrote the record.
 * @throws DomainError NOT_FOUND
 */
export async function getMemberDetail(ctx: Context, { secrets }: Services, node: Node, memberId: string): Promise<z.output<typeof Member>> {
  const { identitySealed, ...row } = await ctx.get(sql<MemberDbRow & { identitySealed: Buffer }>`
    select ${allColumns}, m.identity_sealed from members.member m where m.id = ${memberId} and ${new Scope(node.path).covers(sql`m.path`)}`)
  ctx.audit({ operation: 'members.getMember', county: row.county, subjectId: row.id, rows: 1 })
  const warnings = listRecordWarnings({ ...row, identityNumber: secrets.open(identitySealed) })
  return { ...serializeMember(ctx, row), standingVersion: versionOf(standingOf(row)), ...(warnings.length > 0 && { warnings }) }
}

/** Loads the caller's own record, or null. Row-level security always lets a member read their own row. */
export async function findOwnMemberDetail(ctx: Context): Promise<z.output<typeof Member> | null> {
  const id = ctx.account.subjectId
  if (id === null) return null
  const row = await ctx.find(sql<MemberDbRow>`select ${allColumns} from members.member m where m.id = ${id}`)
  return row === undefined ? null : serializeMember(ctx, row)
}

/** Lists the counties that store, or used to store, the caller's record. */
export async function ownCounties(ctx: Context): Promise<string[]> {
  const own = await ctx.find(sql<{ counties: string[] }>`
    select former_counties || county as counties from members.member where id = ${ctx.account.subjectId}`)
  return own?.counties ?? []
}

/** Maps member IDs to names, for members in the scope. */
export async function namesOf(ctx: Context, ids: readonly string[], scope = ctx.scope): Promise<Map<string, string>> {
  const rows = await ctx.query(sql<{ id: string; name: string }>`
    select m.id, m.name from members.member m where m.id = any(${ids}::uuid[]) and ${scope.covers(sql`m.path`)}`)
  return new Map(rows.map(({ id, name }) => [id, name]))
}

/** Exact search by identity number or phone inside the caller's scope. */
export async function findMembersByNumber(
  ctx: Context,
  services: Services,
  by: { identityNumber?: string | undefined; phone?: string | undefined },
) {
  if ((by.identityNumber === undefined) === (by.phone === undefined)) {
    throw new DomainError('INVALID', { fields: [{ path: 'body', message: '请填写身份证号或手机号其中一项。' }] })
  }
  const condition =
    by.identityNumber === undefined
      ? sql`m.phone_hash = any(${services.secrets.lookups('phone', by.phone ?? '')}::bytea[])`
      : sql`m.identity_hash = any(${services.secrets.lookups('identity', parseIdentityNumber(by.identityNumber))}::bytea[])`
  const rows = await ctx.query(
    sql<MemberListDbRow>`select ${rowColumns} from members.member m where ${condition} and ${ctx.scope.covers(sql`m.path`)} limit 5`,
  )
  for (const row of rows) ctx.audit({ operation: 'members.findMember', county: row.county, subjectId: row.id, rows: 1 })
  return { items: rows.map((row) => serializeMemberRow(ctx, row)) }
}

/**
 * Returns the encrypted identity and phone numbers, and writes an audit row with the caller's purpose.
 * @param operation the operation name for the audit row
 * @throws DomainError NOT_FOUND
 */
export async function getEncryptedNumbers(ctx: Context, node: Node, memberId: string, operation: string) {
  const { county, ...encrypted } = await ctx.get(sql<{ county: string; identity: Buffer; phone: Buffer | null }>`
    select county, coalesce(former_sealed, identity_sealed) as identity, phone_sealed as phone from members.member m
    where m.id = ${memberId} and ${new Scope(node.path).covers(sql`m.path`)}`)
  ctx.audit({ operation, county, subjectId: memberId, rows: 1 })
  return encrypted
}
