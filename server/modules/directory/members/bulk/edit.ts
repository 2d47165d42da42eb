/** Edits one field of many members. Each record goes through `saveMember`, so the rules are those of the member form. */
import { educations, ethnicities } from '#contract/codes'
import type { applyMemberEdits, bulkEditFields, previewMemberEdits } from '#contract/directory/memberEdits'
import { MemberInput, type putMember } from '#contract/directory/members'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { findNode, groupsOf } from '#modules/directory/organisations'
import {
  type Context,
  DomainError,
  type LocalizedText,
  type Node,
  Scope,
  type Services,
  sql,
  type TableRow,
  validationError,
} from '#platform'
import { hasActiveRecord } from '../membership.ts'
import { saveMember } from '../write.ts'

type Field = (typeof bulkEditFields)[number]
type StoredMember = Omit<BodyOf<typeof putMember>, 'identityNumber' | 'phone' | 'branchSince'> &
  Pick<TableRow<'members.member'>, 'id' | 'county' | 'organisationId' | 'identitySealed' | 'phoneSealed'>

const reasons = {
  notFound: { zh: '已不在管理范围内', en: 'No longer in your scope' },
  inactive: { zh: '已不在册或已停止党籍', en: 'A former or suspended member' },
  unchanged: { zh: '与原内容相同', en: 'Already has this value' },
  changedSince: { zh: '此后已被修改，保留现有内容', en: 'Changed since; the current value is kept' },
  leader: { zh: '现任党小组长，请先在“党小组”中更换组长', en: 'Leads a group. Choose another leader first' },
} satisfies Record<string, LocalizedText>

const chooseFromList = { zh: '请从列表中选择。', en: 'Choose a value from the list.' }
const remedies: Record<Field, LocalizedText> = {
  groupId: chooseFromList,
  education: chooseFromList,
  ethnicity: chooseFromList,
  work: { zh: '工作岗位最多 80 个字。', en: 'An occupation has at most 80 characters.' },
  address: { zh: '家庭住址最多 120 个字。', en: 'An address has at most 120 characters.' },
}
const knownCodes: Partial<Record<Field, readonly string[]>> = { education: educations, ethnicity: ethnicities }

const toInputValue = (field: Field, value: string): string | null => (field === 'groupId' && value === '' ? null : value)
const isValid = (field: Field, value: string): boolean => MemberInput.shape[field].safeParse(toInputValue(field, value)).success
const invalidValue = (field: Field, path: string): DomainError => validationError('INVALID', path, remedies[field].zh, remedies[field].en)

/** Locks in id order, so that two bulk edits cannot deadlock on the members. */
async function lockMembers(ctx: Context, node: Node, ids: readonly string[]): Promise<Map<string, StoredMember>> {
  const rows = await ctx.query(sql<StoredMember>`
    select id, county, organisation_id, identity_sealed, phone_sealed, name, gender, ethnicity, born_on, education, stage, joined_on,
      full_member_on, work, landline, address, membership, contact, lost_contact_since, mobility, flow_destination, group_id, version
    from members.member where id = any(${ids}::uuid[]) and ${new Scope(node.path).covers(sql`path`)} order by id for update`)
  return new Map(rows.map((row) => [row.id, row]))
}

interface Edit {
  field: Field
  value: string
  isDryRun: boolean
}

/** Saves one member in a savepoint, which a dry run rolls back. @returns why the record was refused, or null */
async function trySave(
  ctx: Context,
  services: Services,
  member: StoredMember,
  { field, value, isDryRun }: Edit,
): Promise<LocalizedText | null> {
  const { id, county: _county, organisationId, identitySealed, phoneSealed, ...stored } = member
  const branch = await findNode(ctx, organisationId)
  if (branch === undefined || branch.ended || !hasActiveRecord(member)) return reasons.inactive
  const groups = field === 'groupId' ? await groupsOf(ctx, organisationId) : []
  if (groups.some((group) => group.id === member.groupId && group.leaderId === id)) return reasons.leader
  const numbers = { identityNumber: services.secrets.open(identitySealed), phone: phoneSealed && services.secrets.open(phoneSealed) }
  const input = { ...stored, ...numbers, sharesPhone: true, branchSince: null, [field]: toInputValue(field, value) }
  const rollback = new DomainError('INVALID')
  try {
    await ctx.as(ctx.caller, async (part) => {
      await saveMember(part, services, branch, id, input)
      if (isDryRun) throw rollback
    })
  } catch (error) {
    if (!(error instanceof DomainError)) throw error
    if (error !== rollback) return error.sentence
  }
  return null
}

/**
 * Returns each member's stored value and whether the edit would succeed. It writes only the members' access logs.
 * @throws DomainError INVALID if the field cannot hold the value
 */
export async function previewEdits(
  ctx: Context,
  services: Services,
  node: Node,
  { field, value, memberIds }: BodyOf<typeof previewMemberEdits>,
): Promise<ReturnsOf<typeof previewMemberEdits>> {
  if (!isValid(field, value) || knownCodes[field]?.includes(value) === false) throw invalidValue(field, 'body.value')
  const members = await lockMembers(ctx, node, memberIds)
  const items: ReturnsOf<typeof previewMemberEdits>['items'] = []
  for (const memberId of new Set(memberIds)) {
    const member = members.get(memberId)
    if (member === undefined) {
      items.push({ memberId, from: '', skipped: reasons.notFound })
      continue
    }
    ctx.audit({ operation: 'members.getMember', county: member.county, subjectId: memberId, rows: 1 })
    const from = member[field] ?? ''
    const skipped = from === value ? reasons.unchanged : await trySave(ctx, services, member, { field, value, isDryRun: true })
    items.push({ memberId, from, skipped })
  }
  return { items }
}

/**
 * Changes each record that still holds `from`. One that already holds `to` counts as changed, so a retry gets the same result.
 * A refused record does not stop the others.
 */
export async function applyEdits(
  ctx: Context,
  services: Services,
  node: Node,
  { field, edits }: BodyOf<typeof applyMemberEdits>,
): Promise<ReturnsOf<typeof applyMemberEdits>> {
  const members = await lockMembers(
    ctx,
    node,
    edits.map(({ memberId }) => memberId),
  )
  async function apply({ memberId, from, to }: (typeof edits)[number]): Promise<LocalizedText | null> {
    const member = members.get(memberId)
    if (member === undefined) return reasons.notFound
    const stored = member[field] ?? ''
    if (stored === to) return null
    if (stored !== from) return reasons.changedSince
    return isValid(field, to) ? trySave(ctx, services, member, { field, value: to, isDryRun: false }) : remedies[field]
  }
  const items: ReturnsOf<typeof applyMemberEdits>['items'] = []
  for (const edit of edits) items.push({ memberId: edit.memberId, skipped: await apply(edit) })
  ctx.audit({ operation: 'members.applyMemberEdits', county: node.county, subjectId: node.id, rows: members.size })
  return { items }
}
