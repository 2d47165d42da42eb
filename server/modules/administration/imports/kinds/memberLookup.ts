/** Finds the stored member that a row is about, for the kinds that add records to members. */
import type { RowProblem } from '#contract/administration/imports'
import { holdsMembers } from '#modules/directory/members'
import { type Context, type Node, Scope, sql, type TableRow } from '#platform'
import type { ImportRun } from '../definition.ts'
import { normalizeName, rowError } from '../spreadsheet/cells.ts'
import { loadDirectory } from './postsPlaces.ts'
import { isFullNumber, type MemberReference } from './memberReference.ts'

type StoredMember = Pick<
  TableRow<'members.member'>,
  'id' | 'county' | 'organisationId' | 'path' | 'name' | 'stage' | 'membership' | 'joinedOn' | 'identityHash' | 'identityMasked'
>

export type FoundMember = StoredMember & { branch: Node }

function chooseByNumber({ name }: MemberReference, member: FoundMember | undefined): FoundMember | RowProblem {
  if (member === undefined)
    return rowError(
      'identityNumber',
      '导入范围内没有该身份证号的在册人员。请核对号码，或先导入党员名册。',
      'No current member in the scope of this import has this identity number. Check it, or import the roster first.',
    )
  if (normalizeName(member.name) === name) return member
  return rowError(
    'name',
    `该身份证号在名册中的姓名是“${member.name}”，请核对姓名和号码。`,
    `The roster has this identity number under the name “${member.name}”. Check the name and the number.`,
  )
}

function chooseByName({ name, identityNumber }: MemberReference, place: Node, namesakes: readonly FoundMember[]): FoundMember | RowProblem {
  const [member, ...others] = namesakes.filter(
    ({ path, identityMasked }) => path.startsWith(place.path) && (identityNumber ?? identityMasked) === identityMasked,
  )
  if (member === undefined)
    return rowError(
      'name',
      `${place.name}的名册中找不到“${name}”。请核对姓名和党支部，或先导入党员名册。`,
      `“${name}” is not on the roster of ${place.name}. Check the name and the branch, or import the roster first.`,
    )
  if (others.length === 0) return member
  return rowError(
    'identityNumber',
    `${place.name}有${others.length + 1}人名为“${name}”，请填写完整的身份证号。`,
    `${others.length + 1} people in ${place.name} are called “${name}”. Enter the full identity number.`,
  )
}

/**
 * Finds people who belong to a branch at or below the node of the import today, candidates included: by identity number, or else by name
 * and branch. Namesakes, and a number that is stored under another name, are errors.
 * @returns per reference the member, or an error (`'severity' in result`) for the field `name`, `identityNumber` or `branch`
 */
export async function findRowMembers(
  ctx: Context,
  { node, services }: Pick<ImportRun, 'node' | 'services'>,
  references: readonly MemberReference[],
): Promise<(FoundMember | RowProblem)[]> {
  const directory = await loadDirectory(ctx, node)
  const hashes = references.map(({ identityNumber }) =>
    isFullNumber(identityNumber) ? services.secrets.lookups('identity', identityNumber) : [],
  )
  const names = references.filter(({ identityNumber }) => !isFullNumber(identityNumber)).map(({ name }) => name.replaceAll(/[ ·]/g, ''))
  const stored = await ctx.query(sql<StoredMember>`
    select m.id, m.county, m.organisation_id, m.path, m.name, m.stage, m.membership, m.joined_on, m.identity_hash, m.identity_masked
    from members.member m
    where ${new Scope(node.path).covers(sql`m.path`)}
      and (m.identity_hash = any(${hashes.flat()}::bytea[]) or m.plain = any(${names}::text[]))
      and exists (select from members.affiliation a where a.county = m.county and a.member_id = m.id and a.valid_to is null offset 0)`)
  const members = stored.flatMap((member) => {
    const branch = directory.get(member.organisationId)
    return branch === undefined ? [] : { ...member, branch }
  })
  const byHash = new Map(members.map((member) => [member.identityHash.toString('hex'), member]))
  const byName = Map.groupBy(members, ({ name }) => normalizeName(name))
  return references.map((reference, index) => {
    if (isFullNumber(reference.identityNumber))
      return chooseByNumber(reference, hashes[index]?.map((hash) => byHash.get(hash.toString('hex'))).find(Boolean))
    const place = reference.branch === undefined ? node : directory.find(reference.branch, 'branch', ({ kind }) => holdsMembers(kind))
    return 'severity' in place ? place : chooseByName(reference, place, byName.get(reference.name) ?? [])
  })
}
