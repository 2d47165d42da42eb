/** The records of an organisation's members as national items, which row of a sheet is whose, and in what the two differ. */
import { MemberInput } from '#contract/directory/members'
import { type NationalItem, nationalItems, plainItems } from '#contract/membership/national'
import { nameDots, writeMember } from '#modules/directory/members'
import { findNode } from '#modules/directory/organisations'
import { domainError, type Context, DomainError, type Node, Scope, type Services, sql } from '#platform'
import { narrow } from '#procedures'
import { maskIdentity, maskPhone } from '#rules'
import { namesOf, numberAmiss, type SheetRow, valueIn, type Values } from './cells.ts'

export interface Branch extends Pick<Node, 'id' | 'path' | 'county' | 'name'> {
  /** On its seal, with its place, and for every day. */
  names: string[]
}

export interface MemberFile {
  id: string
  county: string
  version: number
  branch: Pick<Branch, 'id' | 'name' | 'names'>
  /** Whom the national system lists: members, the suspended ones too. */
  isListed: boolean
  values: Values
  /** By item, the day that stands for a month of which no day is known. */
  monthOnly: Partial<Values>
}

const names = sql`array[o.name_full, o.name, o.short_name]`

/** Living organisations at this one or below to which members belong. */
export const listBranches = (ctx: Context, node: Node): Promise<Branch[]> =>
  ctx.query(sql<Branch>`
    select o.id, o.path, o.county, o.short_name as name, ${names} as names from organisations.organisation o
    where ${new Scope(node.path).covers(sql`o.path`)} and o.dissolved_on is null and o.kind in ('BRANCH', 'JOINT_BRANCH', 'TEMP_BRANCH', 'FLOATING_ORG')`)

const isCalled = (branch: Pick<Branch, 'names'>, name: string) => branch.names.some((each) => narrow(each) === narrow(name))

/** The one branch that a row names; of several with that name, none. */
export function branchOf(branches: readonly Branch[], node: Node, { values: { branch = '' } }: SheetRow): Branch | undefined {
  const found = branches.filter((each) => (branch === '' ? each.id === node.id : isCalled(each, branch)))
  return found.length === 1 ? found[0] : undefined
}

export const tooMany = (most: number) =>
  domainError(
    'TOO_MANY_RECORDS',
    `一次最多${most}人，请选择一个下级党组织。`,
    `${most} people at a time at most: choose an organisation below.`,
  )

/** Everybody at this organisation and below, with their numbers opened: never to be shown as it is. @throws DomainError TOO_MANY_RECORDS */
export async function listFiles(ctx: Context, { secrets }: Services, node: Node, most = 10_000): Promise<MemberFile[]> {
  const rows = await ctx.query(sql<MemberFile & { identity: Buffer; phone: Buffer | null }>`
    select m.id, m.county, m.version, m.month_only, json_build_object('id', o.id, 'name', o.short_name, 'names', ${names}) as branch,
      m.stage in ('FULL', 'PROBATIONARY') and m.membership in ('NORMAL', 'SUSPENDED') as is_listed, m.identity_sealed as identity, m.phone_sealed as phone,
      json_build_object('name', m.name, 'gender', m.gender, 'ethnicity', m.ethnicity, 'bornOn', m.born_on, 'education', m.education, 'stage', m.stage,
        'branch', o.name_full, 'joinedOn', concat(m.joined_on), 'fullMemberOn', concat(m.full_member_on), 'work', m.work, 'landline', m.landline,
        'address', m.address, 'membership', m.membership, 'isLost', case when m.contact = 'LOST_CONTACT' then 'yes' else 'no' end,
        'lostContactSince', concat(m.lost_contact_since), 'isAway', case when m.mobility = 'FLOW_OUT' then 'yes' else 'no' end,
        'flowDestination', m.flow_destination) as "values"
    from members.member m join organisations.organisation o on o.id = m.organisation_id
    where ${new Scope(node.path).covers(sql`m.path`)} order by m.path, m.pinyin, m.id limit ${most + 1}`)
  if (rows.length > most) throw tooMany(most)
  return rows.map(({ identity, phone, values, ...file }) => ({
    ...file,
    values: { ...values, identityNumber: secrets.open(identity), phone: phone === null ? '' : secrets.open(phone) },
  }))
}

const dots = new RegExp(`[${nameDots}]`, 'g')
const likenessOf = ({ name = '', bornOn = '' }: Partial<Values>) => `${narrow(name.replaceAll(dots, ''))} ${bornOn}`

export interface Match {
  /** The one whom the number tells: whole, or masked as in an export together with the name and a day. */
  file: MemberFile | undefined
  /** Those of the same name and birthday. Two people can share both, so these decide nothing. */
  alike: MemberFile[]
}

/** One namesake in eleven of a county has the same mask: the birthday tells them apart, or where that is being put right, the day of joining. */
function byTheirDays(namesakes: readonly MemberFile[], row: Partial<Values>): readonly MemberFile[] {
  const said = (['bornOn', 'joinedOn'] as const).filter((item) => row[item])
  const fitting = said.map((item) => namesakes.filter(({ values }) => values[item] === row[item]))
  return said.length === 0 ? namesakes : (fitting.find(({ length }) => length === 1) ?? [])
}

export function matcher(files: readonly MemberFile[]): (row: SheetRow) => Match {
  const byNumber = Map.groupBy(files, ({ values }) => values.identityNumber)
  const byMask = Map.groupBy(files, ({ values }) => `${maskIdentity(values.identityNumber)} ${values.name}`)
  const byLikeness = Map.groupBy(files, ({ values }) => likenessOf(values))
  return ({ values }) => {
    const { identityNumber = '', name } = values
    const found = byNumber.get(identityNumber) ?? byTheirDays(byMask.get(`${identityNumber} ${name}`) ?? [], values)
    // A spoilt number may happen to be somebody else's.
    const told = found.filter((file) => file.values.name === name || numberAmiss(identityNumber) === undefined)
    return { file: told.length === 1 ? told[0] : undefined, alike: byLikeness.get(likenessOf(values)) ?? [] }
  }
}

function isSame(file: MemberFile, item: NationalItem, there: string): boolean {
  const here = file.values[item]
  if (item === 'branch') return isCalled(file.branch, there)
  if (item === 'identityNumber' || item === 'phone') return there === here || there === (item === 'phone' ? maskPhone : maskIdentity)(here)
  if (item === 'landline' && there === (valueIn(item, here) ?? here)) return true
  if (item === 'isLost' || item === 'isAway') return here === (there || 'no')
  return narrow(here.replaceAll(dots, '·')) === narrow(there.replaceAll(dots, '·'))
}

export const differingItems = (file: MemberFile, { values }: SheetRow): NationalItem[] =>
  nationalItems.filter((item) => values[item] !== undefined && !isSame(file, item, values[item]))

/** An empty cell erases nothing, and a masked number is none. */
export const canTake = ({ values, unread }: SheetRow, item: NationalItem): boolean =>
  (plainItems as readonly string[]).includes(item) &&
  !unread.includes(item) &&
  values[item] !== '' &&
  !(item === 'phone' && values.phone?.includes('*'))

/**
 * Writes a record the way a person does on its own page, with every check and agreement of that way.
 * @throws DomainError INVALID naming the columns, and whatever registering a member is refused for
 */
export async function writeFile(
  ctx: Context,
  services: Services,
  branchId: string,
  id: string,
  values: Values,
  version?: number,
): Promise<void> {
  const branch = await findNode(ctx, branchId)
  if (branch === undefined || branch.ended) throw new DomainError('ENDED')
  const beyond = await ctx.find(sql<{ groupId: string | null; mobility: string }>`
    select group_id, mobility from members.member where county = ${branch.county} and id = ${id}`)
  const { branch: _branch, isLost, isAway, ...items } = values
  const { data, error } = MemberInput.safeParse({
    ...items,
    joinedOn: values.joinedOn || null,
    fullMemberOn: values.fullMemberOn || null,
    lostContactSince: values.lostContactSince || null,
    phone: values.phone || null,
    // The sheet is the word of an office, and families share telephones.
    sharesPhone: true,
    contact: isLost === 'yes' ? 'LOST_CONTACT' : 'IN_CONTACT',
    mobility: isAway === 'yes' ? 'FLOW_OUT' : 'RESIDENT',
    ...beyond,
    ...(version === undefined ? {} : { version }),
  })
  if (data !== undefined) return writeMember(ctx, services, branch, id, data)
  const { zh, en } = namesOf(nationalItems.filter((item) => error.issues.some(({ path }) => path[0] === item)))
  throw domainError('INVALID', `${zh}没有填、太长或者写法不对，请核对。`, `Missing, too long or malformed: ${en}. Check it.`)
}
