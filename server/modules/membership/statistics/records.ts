/** Loads member records as national roster fields, matches spreadsheet rows to them, and finds the fields that differ. */
import { setImmediate } from 'node:timers/promises'
import { MemberInput } from '#contract/directory/members'
import { type NationalItem, nationalItems, plainItems } from '#contract/membership/national'
import { isPoorerMemberValue, nameDots, writeMember } from '#modules/directory/members'
import { findNode } from '#modules/directory/organisations'
import { domainError, type Context, DomainError, type Node, pageBy, type RawBuilder, Scope, type Services, sql } from '#platform'
import { toHalfWidth } from '#procedures'
import { isPlaceholder, maskIdentity, maskPhone } from '#rules'
import { branchKinds } from '#rules/branches'
import { formatItemNames, findIdentityNumberProblem, type SheetRow, type RosterValues } from './cells.ts'
import { dateItems } from './itemTypes.ts'
import { parseReleasedCell } from './releasedCells.ts'

export interface Branch extends Pick<Node, 'id' | 'path' | 'county' | 'name'> {
  /** The full name on the official seal, the name with its locality, and the short name. */
  names: string[]
}

export interface RosterRecord {
  id: string
  county: string
  version: number
  branch: Pick<Branch, 'id' | 'name' | 'names'>
  /** Whether the national system lists this person. It lists all members, including suspended ones. */
  isListed: boolean
  values: RosterValues
  /** For each date field where only the month is known, the placeholder date that is stored. */
  monthOnly: Partial<RosterValues>
}

const names = sql`array[o.name_full, o.name, o.short_name]`

/** Lists the active organisations at or below this one that can have members. */
export const listBranches = (ctx: Context, node: Node): Promise<Branch[]> =>
  ctx.query(sql<Branch>`
    select o.id, o.path, o.county, o.short_name as name, ${names} as names from organisations.organisation o
    where ${new Scope(node.path).covers(sql`o.path`)} and o.dissolved_on is null and o.kind = any(${branchKinds}::text[])`)

const hasName = (branch: Pick<Branch, 'names'>, name: string) => branch.names.some((each) => toHalfWidth(each) === toHalfWidth(name))

/** Finds the branch that a row names. Returns undefined if no branch or several branches have that name. */
export function findRowBranch(branches: readonly Branch[], node: Node, { values: { branch = '' } }: SheetRow): Branch | undefined {
  const found = branches.filter((each) => (branch === '' ? each.id === node.id : hasName(each, branch)))
  return found.length === 1 ? found[0] : undefined
}

export const tooManyRecordsError = (limit: number) =>
  domainError(
    'TOO_MANY_RECORDS',
    `每次最多${limit}人，请选择下级党组织。`,
    `The limit is ${limit} people at a time. Select a subordinate organisation.`,
  )

const isListedSql = sql`(m.stage in ('FULL', 'PROBATIONARY') and m.membership in ('NORMAL', 'SUSPENDED'))`

type StoredRecord = RosterRecord & { path: string; pinyin: string; identity: Buffer; phone: Buffer | null }

const queryRecords = (ctx: Context, condition: RawBuilder<unknown>, limit: number): Promise<StoredRecord[]> =>
  ctx.query(sql<StoredRecord>`
    select m.id, m.path, m.pinyin, m.county, m.version, m.month_only, json_build_object('id', o.id, 'name', o.short_name, 'names', ${names}) as branch,
      ${isListedSql} as is_listed, m.identity_sealed as identity, m.phone_sealed as phone,
      json_build_object('name', m.name, 'gender', m.gender, 'ethnicity', m.ethnicity, 'bornOn', m.born_on, 'education', m.education, 'stage', m.stage,
        'branch', o.name_full, 'joinedOn', concat(m.joined_on), 'fullMemberOn', concat(m.full_member_on), 'work', m.work, 'landline', m.landline,
        'address', m.address, 'membership', m.membership, 'isLost', case when m.contact = 'LOST_CONTACT' then 'yes' else 'no' end,
        'lostContactSince', concat(m.lost_contact_since), 'isAway', case when m.mobility = 'FLOW_OUT' then 'yes' else 'no' end,
        'flowDestination', m.flow_destination) as "values"
    from (select * from members.member m where ${condition} order by m.path, m.pinyin, m.id limit ${limit}) m
    join organisations.organisation o on o.id = m.organisation_id
    order by m.path, m.pinyin, m.id`)

const decryptRecord = (
  { secrets }: Services,
  { identity, phone, values, id, county, version, branch, isListed, monthOnly }: StoredRecord,
): RosterRecord => ({
  id,
  county,
  version,
  branch,
  isListed,
  monthOnly,
  values: { ...values, identityNumber: secrets.open(identity), phone: phone === null ? '' : secrets.open(phone) },
})

/**
 * Lists all records at or below an organisation with decrypted identity and phone numbers. Mask them before display.
 * @throws DomainError TOO_MANY_RECORDS
 */
export async function listRosterRecords(ctx: Context, services: Services, node: Node, limit = 10_000): Promise<RosterRecord[]> {
  const rows = await queryRecords(ctx, new Scope(node.path).covers(sql`m.path`), limit + 1)
  if (rows.length > limit) throw tooManyRecordsError(limit)
  const records: RosterRecord[] = []
  // Decrypting a county's numbers at once would hold up other requests.
  for (const row of rows) if (records.push(decryptRecord(services, row)) % 1000 === 0) await setImmediate()
  return records
}

/** Counts the members at or below an organisation whom the national system lists. */
export async function countListedMembers(ctx: Context, node: Node): Promise<number> {
  const { count } = await ctx.get(sql<{ count: number }>`
    select count(*) from members.member m where ${new Scope(node.path).covers(sql`m.path`)} and ${isListedSql}`)
  return count
}

/** Lists the next batch of those members, like `listRosterRecords`. @param cursor the last batch's `next` */
export async function listListedRecordsAfter(
  ctx: Context,
  services: Services,
  node: Node,
  cursor: string | undefined,
  limit: number,
): Promise<{ items: RosterRecord[]; next: string | null }> {
  const [path = node.path, pinyin, id] = cursor === undefined ? [] : (JSON.parse(cursor) as string[])
  // The condition on the path alone lets the index scan start at the cursor, whatever other bounds row-level security adds.
  const isAfter = id === undefined ? sql`true` : sql`m.path >= ${path} and (m.path, m.pinyin, m.id) > (${path}, ${pinyin}, ${id}::uuid)`
  const rows = await queryRecords(ctx, sql`${new Scope(node.path).covers(sql`m.path`)} and ${isListedSql} and ${isAfter}`, limit + 1)
  const { items, next } = pageBy(rows, limit, (last) => JSON.stringify([last.path, last.pinyin, last.id]))
  return { items: items.map((row) => decryptRecord(services, row)), next }
}

const dots = new RegExp(`[${nameDots}]`, 'g')
const nameAndBirthMonthKey = ({ name = '', bornOn = '' }: Partial<RosterValues>) =>
  `${toHalfWidth(name.replaceAll(dots, ''))} ${bornOn.slice(0, 7)}`

export interface Match {
  /** The record that matches the full identity number, or a masked number (as exported) plus the name and a date. */
  file: RosterRecord | undefined
  /** Records with the same name and birthday. Two people can share both, so this is only a hint. */
  alike: RosterRecord[]
}

/**
 * Narrows down members with the same name and masked number (one in eleven same-named people in a county). Uses the birthday, or the
 * joining date if the row corrects the birthday.
 */
function filterByDates(namesakes: readonly RosterRecord[], row: Partial<RosterValues>): readonly RosterRecord[] {
  const givenItems = (['bornOn', 'joinedOn'] as const).filter((item) => row[item])
  const fitting = givenItems.map((item) => namesakes.filter(({ values }) => values[item].startsWith(row[item] ?? '')))
  return givenItems.length === 0 ? namesakes : (fitting.find(({ length }) => length === 1) ?? [])
}

export function createRowMatcher(records: readonly RosterRecord[]): (row: SheetRow) => Match {
  const byNumber = Map.groupBy(records, ({ values }) => values.identityNumber)
  const byMask = Map.groupBy(records, ({ values }) => `${maskIdentity(values.identityNumber)} ${values.name}`)
  const byLikeness = Map.groupBy(records, ({ values }) => nameAndBirthMonthKey(values))
  return ({ values }) => {
    const { identityNumber = '', name } = values
    const found = byNumber.get(identityNumber) ?? filterByDates(byMask.get(`${identityNumber} ${name}`) ?? [], values)
    // A damaged number may by chance belong to another person.
    const matches = found.filter((file) => file.values.name === name || findIdentityNumberProblem(identityNumber) === undefined)
    const alike = (byLikeness.get(nameAndBirthMonthKey(values)) ?? []).filter((file) => file.values.bornOn.startsWith(values.bornOn ?? ''))
    return { file: matches.length === 1 ? matches[0] : undefined, alike }
  }
}

const comparable = (text: string) => toHalfWidth(text.replaceAll(dots, '·'))
const digitsOf = (landline: string) => toHalfWidth(landline).replaceAll(/\D/g, '').replace(/^0/, '')

/** Checks whether the visible ends of a masked number are those of a full number. Systems differ in how many digits they hide. */
export function fitsMask(number: string, masked: string): boolean {
  const [, start, end = ''] = /^(\d*)\*+([\dX]*)$/.exec(masked) ?? []
  return start !== undefined && number.startsWith(start) && number.endsWith(end)
}

/** An empty cell agrees with any value, and a month with each of its days. */
function isSame({ values, branch }: RosterRecord, row: SheetRow, item: NationalItem): boolean {
  const [here, there = ''] = [values[item], row.values[item]]
  if (there === '' || there === here) return true
  if (item === 'branch') return row.branchId === branch.id || hasName(branch, there)
  if (item === 'identityNumber') return there === maskIdentity(here) || fitsMask(here, there)
  if (item === 'phone') return there === maskPhone(here)
  if (item === 'landline' && there === parseReleasedCell(item, here)) return true
  if (item === 'education' && row.isDegreeUnknown) return here[0] === there[0]
  if (dateItems.has(item)) return here.slice(0, 7) === there
  return comparable(here) === comparable(there)
}

export const differingItems = (file: RosterRecord, row: SheetRow): NationalItem[] =>
  nationalItems.filter((item) => !isSame(file, row, item))

/** Lists the differing fields that cannot both be true. A poorer value can, and so can a day of the stored month. */
export const conflictingItems = (file: RosterRecord, row: SheetRow): NationalItem[] =>
  differingItems(file, row).filter((item) => {
    const [here, there = ''] = [file.values[item], row.values[item]]
    if (file.monthOnly[item] === here) return here.slice(0, 7) !== there.slice(0, 7)
    if (item === 'phone' && there === file.values.landline) return false
    if (item === 'landline' && digitsOf(here) === digitsOf(there)) return false
    return !(isPlaceholder(there) || (there === '无' && item !== 'work') || isPoorerMemberValue(item, there, here))
  })

/** Checks whether a cell may overwrite the record. An empty cell, a month or a masked phone number may not. */
export const canImportValue = ({ values, unread }: SheetRow, item: NationalItem): boolean =>
  (plainItems as readonly string[]).includes(item) &&
  !unread.includes(item) &&
  values[item] !== '' &&
  !(item === 'bornOn' && values.bornOn?.length === 7) &&
  !(item === 'phone' && values.phone?.includes('*'))

/**
 * Saves a member record with the same validation and approvals as the member's edit page.
 * @throws DomainError INVALID naming the columns, and any error of member registration
 */
export async function saveRosterRecord(
  ctx: Context,
  services: Services,
  branchId: string,
  id: string,
  values: RosterValues,
  version?: number,
): Promise<void> {
  const branch = await findNode(ctx, branchId)
  if (branch === undefined || branch.ended) throw new DomainError('ENDED')
  const preserved = await ctx.find(sql<{ groupId: string | null; mobility: string }>`
    select group_id, mobility from members.member where county = ${branch.county} and id = ${id}`)
  const { branch: _branch, isLost, isAway, ...items } = values
  const { data, error } = MemberInput.safeParse({
    ...items,
    joinedOn: values.joinedOn || null,
    fullMemberOn: values.fullMemberOn || null,
    lostContactSince: values.lostContactSince || null,
    phone: values.phone || null,
    // Allow shared numbers: the spreadsheet comes from an office, and families share phones.
    sharesPhone: true,
    contact: isLost === 'yes' ? 'LOST_CONTACT' : 'IN_CONTACT',
    mobility: isAway === 'yes' ? 'FLOW_OUT' : 'RESIDENT',
    ...preserved,
    ...(version === undefined ? {} : { version }),
  })
  if (data !== undefined) return writeMember(ctx, services, branch, id, data)
  const { zh, en } = formatItemNames(nationalItems.filter((item) => error.issues.some(({ path }) => path[0] === item)))
  throw domainError('INVALID', `${zh}未填写、过长或格式不正确，请核对。`, `Missing, too long or malformed: ${en}. Check it.`)
}
