/**
 * Demo data: registers the members whose file says that they are away. Most are hosted by Kunming's committee for floating members and have
 * a year of participation there. 张绍明 has been there for ten years.
 */
import { createHash, randomUUID } from 'node:crypto'
import { segmentKinds } from '#contract/party-life/meetings'
import { listAwayMembers } from '#modules/directory/members'
import { listConfirmedSegments } from '#modules/party-life/meetings'
import { demoCounty, demoId, findNode, seatsOf, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import { type Context, type DemoPart, insert, type Node, type Services, sql, type TableInput } from '#platform'
import { addDays, addMonths, addYears, dayOf, type FloatAction, floatClocks, type FloatSide, type FloatState, passValidUntil } from '#rules'
import { createIssuerKey } from '../keys.ts'

/** 隔界村 gets no registrations, so that all its members are expected at its gatherings. */
const village = demoId('branch', '隔界村')
const featuredHomeBranchId = demoId('branch', '530602104206', '1')
const town = demoId('committee', '530602104000')
const borderTown = demoId('committee', '532530102000')
const kunming = demoId('floating', 'committee')
const zhaotongBranchId = demoId('branch', '昭通驻昆流动党员')
const jinpingBranchId = demoId('branch', '昆明流动党员')

/** Area codes of the destinations in the members' files. */
const destinationCodes: Record<string, string> = {
  昆明市西山区: '530112',
  昆明市官渡区: '530111',
  玉溪市红塔区: '530402',
  广东省东莞市: '441900',
  广东省深圳市: '440300',
  浙江省义乌市: '330782',
}

/** Returns a deterministic pseudo-random integer below `limit`, derived from `seeds`. */
const seededInt = (limit: number, ...seeds: string[]): number =>
  createHash('sha256').update(seeds.join(' ')).digest().readUInt32BE() % limit

type Person = Awaited<ReturnType<typeof listAwayMembers>>[number]
type SeedTable = 'floating.registration' | 'floating.entry' | 'floating.pass' | 'floating.participation'
type SeedRows = { [Name in SeedTable]: TableInput<Name>[] }

interface HostContext {
  /** The committee for floating members that hosts the member. */
  host: Node
  /** The branch where the member takes part. */
  branch: Node
  /** That branch's confirmed gatherings. */
  held: Awaited<ReturnType<typeof listRecentGatherings>>
  issuer: { id: string; name: string } | undefined
  contact: { memberId: string; name: string } | undefined
}

export async function seed(ctx: Context, services: Services): Promise<void> {
  const [host, zhaotong, jinping, ...committees] = await Promise.all(
    [kunming, zhaotongBranchId, jinpingBranchId, town, borderTown].map((id) => findNode(ctx, id)),
  )
  if (host === undefined || zhaotong === undefined || jinping === undefined) return
  for (const committee of committees) if (committee !== undefined) await createIssuerKey(ctx, services.secrets, committee, randomUUID())
  await ctx.query(insert('floating.host_place', buildHostPlaces(host, zhaotong, jinping)))
  await seedPart(ctx, services)
}

export async function seedPart(ctx: Context, _services: Services, part?: DemoPart): Promise<void> {
  const [host, zhaotong, jinping] = await Promise.all([kunming, zhaotongBranchId, jinpingBranchId].map((id) => findNode(ctx, id)))
  if (host === undefined || zhaotong === undefined || jinping === undefined) return
  const people = (await listAwayMembers(ctx)).filter(({ organisationId: id }) => id !== village && (part?.nodeIds.includes(id) ?? true))
  const { earlier } = await ctx.get(sql<{ earlier: number }>`select count(*) as earlier from floating.registration`)
  const superiors = await superiorsOf(ctx, [...new Set(people.map(({ path }) => path))])
  const seats = await seatsOf(ctx, [...new Set(people.map(({ organisationId }) => organisationId))])
  const today = dayOf(ctx.now)
  const [heldAtZhaotong, heldAtJinping] = [
    await listRecentGatherings(ctx, zhaotong, today),
    await listRecentGatherings(ctx, jinping, today),
  ]
  const seedRows = people.map((person, n) => {
    const { path, organisationId, memberId } = person
    const [branch, held] = person.county.startsWith('5325') ? [jinping, heldAtJinping] : [zhaotong, heldAtZhaotong]
    const issuer = ancestorsOf(path, superiors).findLast(({ kind }) => kind === 'GRASSROOTS_COMMITTEE')
    const contact = seats.find((seat) => seat.organisationId === organisationId && seat.role === '书记' && seat.memberId !== memberId)
    return buildAbsenceRows(person, { host, branch, held, issuer, contact }, earlier + n, today)
  })
  const rowsOf = <Name extends SeedTable>(table: Name) => seedRows.flatMap((rows): TableInput<Name>[] => rows[table])
  await ctx.query(insert('floating.registration', rowsOf('floating.registration')))
  await ctx.query(insert('floating.entry', rowsOf('floating.entry')))
  await ctx.query(insert('floating.pass', rowsOf('floating.pass')))
  await ctx.query(insert('floating.participation', rowsOf('floating.participation')))
}

const latest = (one: string, other: string) => (one > other ? one : other)

/** Picks a registration state. Most members in Kunming have a host; the others have not reported in yet, and a few have moved. */
function stateOf(memberId: string, areaCode: string): FloatState {
  const roll = seededInt(100, memberId, 'state')
  const shares: [below: number, state: FloatState][] = areaCode.startsWith('5301')
    ? [
        [62, 'PARTICIPATING'],
        [74, 'ASSIGNED'],
        [82, 'REPORTED_IN'],
        [92, 'PASS_ISSUED'],
        [96, 'MOVED'],
      ]
    : [
        [70, 'PASS_ISSUED'],
        [78, 'MOVED'],
      ]
  return shares.find(([below]) => roll < below)?.[1] ?? 'REGISTERED_OUT'
}

/** Builds the host places in Kunming. */
const buildHostPlaces = (host: Node, zhaotong: Node, jinping: Node) =>
  [
    {
      node: host,
      address: '昆明市西山区人民西路党群服务中心一楼',
      hours: '周一至周六 9:00–21:00',
      languages: ['普通话', '昭通话'],
      route: '地铁 3 号线石咀方向，大渔路站 B 口步行 6 分钟',
    },
    {
      node: zhaotong,
      address: '西山区马街建筑工地集中居住区活动室',
      hours: '每天 18:30–21:30',
      languages: ['昭通话'],
      route: '公交 54 路马街北站下车，问门卫“党员活动室”',
    },
    {
      node: jinping,
      address: '官渡区关上街道流动党员驿站',
      hours: '周二、周四、周日 14:00–21:00',
      languages: ['普通话', '哈尼语', '苗语'],
      route: '地铁 1 号线晓东村站 A 口',
    },
  ].map(({ node: { county, id }, ...place }) => ({ county, organisationId: id, ...place, takesIn: true }))

const reasons = ['WORK', 'WORK', 'WORK', 'BUSINESS', 'FAMILY', 'JOB_SEEKING'] as const
const units = ['建筑公司', '物流园', '电子厂', '餐饮店', '服装厂', '家政公司']

/** Builds the rows for one absence: registration, history, pass and participations. */
function buildAbsenceRows(person: Person, { host, branch, held, issuer, contact }: HostContext, n: number, today: string): SeedRows {
  const { county, memberId, name, phoneMasked, organisationId, path, destination } = person
  const areaCode = destinationCodes[destination] ?? '530112'
  const isFeatured = organisationId === featuredHomeBranchId && name === '张绍明'
  const outOn = isFeatured ? addYears(today, -10) : addDays(today, -90 - seededInt(600, memberId, 'out'))
  const targetState = isFeatured ? 'PARTICIPATING' : stateOf(memberId, areaCode)
  const isHosted = ['REPORTED_IN', 'ASSIGNED', 'PARTICIPATING'].includes(targetState)
  const isOnTheWay = targetState === 'PASS_ISSUED' || targetState === 'MOVED'
  // The demo's county meets the deadlines for reporting in, contact and transfer for nine members in ten.
  const isOnTime = county === demoCounty && seededInt(10, memberId, 'on time') > 0
  const issuedOn =
    targetState === 'REGISTERED_OUT'
      ? null
      : latest(addDays(outOn, 5), isOnTheWay ? addDays(today, -seededInt(isOnTime ? 14 : 45, memberId, 'issued')) : addMonths(today, -11))
  const reportedOn = isHosted && issuedOn !== null ? addDays(issuedOn, 9 + seededInt(20, memberId, 'in')) : null
  const isAssigned = isHosted && targetState !== 'REPORTED_IN'
  const id = demoId('registration', memberId)
  const registrationKey = { county, registrationId: id }
  const participations = held
    .filter(({ on }) => targetState === 'PARTICIPATING' && reportedOn !== null && on >= reportedOn)
    .map(({ gatheringId, on, kinds }) => {
      const roll = seededInt(10, memberId, gatheringId)
      return {
        ...registrationKey,
        id: randomUUID(),
        memberId,
        name,
        organisationId,
        path,
        hostCounty: branch.county,
        hostId: branch.id,
        hostPath: branch.path,
        hostName: branch.name,
        gatheringId,
        title: kinds.map((kind) => segmentKinds.words[kind].zh).join('、'),
        kinds,
        onDay: on,
        attendance: roll < 8 ? 'PRESENT' : roll < 9 ? 'LEAVE' : 'ABSENT',
        recordedBy: '赵文',
      }
    })
  const lastTookPartOn = participations.findLast(({ attendance }) => attendance === 'PRESENT')?.onDay ?? null
  const facts = {
    county,
    // A member stays ASSIGNED until their first attendance.
    state: targetState === 'PARTICIPATING' && lastTookPartOn === null ? ('ASSIGNED' as const) : targetState,
    outOn,
    expectedBackOn: null,
    areaCode,
    fixed: seededInt(3, memberId, 'fixed') > 0 && (!isOnTime || outOn > addMonths(today, -6)),
    issuedOn,
    validUntil: issuedOn && passValidUntil(issuedOn, county),
    movedOn: targetState === 'MOVED' ? issuedOn : null,
    reportedOn,
    lastContactOn: latest(outOn, addDays(today, -seededInt(isOnTime ? 150 : 230, memberId, 'contact'))),
    lastReportOn: null,
    lastTookPartOn,
    lostSince: null,
  }
  // Newly registered members have no contact person yet.
  const contactPerson = targetState === 'REGISTERED_OUT' ? undefined : contact
  const step = (action: FloatAction, side: FloatSide, byName: string, onDay: string | null) =>
    onDay === null ? [] : [{ ...registrationKey, id: randomUUID(), action, onDay, side, byName, contentHash: Buffer.alloc(0) }]
  return {
    'floating.registration': [
      {
        ...facts,
        id,
        memberId,
        name,
        phoneMasked,
        organisationId,
        path,
        reason: reasons[seededInt(reasons.length, memberId, 'why')] ?? 'WORK',
        place: areaCode.startsWith('53') ? '' : destination,
        unit: units[seededInt(units.length, memberId, 'unit')] ?? '',
        hostCounty: reportedOn && host.county,
        hostId: reportedOn && host.id,
        hostPath: reportedOn && host.path,
        branchId: isAssigned ? branch.id : null,
        branchPath: isAssigned ? branch.path : null,
        contactId: contactPerson?.memberId ?? null,
        contactName: contactPerson?.name ?? '',
        clocks: Object.fromEntries(floatClocks(facts, today).map(({ ruleId, dueOn }) => [ruleId, dueOn])),
        contentHash: Buffer.alloc(0),
      },
    ],
    'floating.entry': [
      ...step('ISSUE', 'HOME_COMMITTEE', `${issuer?.name ?? ''}管理员`, issuedOn),
      ...step('REPORT_IN', 'HOST', '马晓东', reportedOn),
      ...step('ASSIGN', 'HOST', '马晓东', isAssigned ? reportedOn : null),
    ],
    'floating.pass':
      issuedOn === null || issuer === undefined
        ? []
        : [
            {
              ...registrationKey,
              id: demoId('pass', memberId),
              number: `${county}-${String(n).padStart(4, '0')}-${String((n * 7919 + 1234) % 10_000).padStart(4, '0')}`,
              memberId,
              issuerId: issuer.id,
              state: 'ACTIVE',
              issuedOn,
              validUntil: passValidUntil(issuedOn, county),
              coSignedId: reportedOn && host.id,
              coSignedOn: reportedOn,
            },
          ],
    'floating.participation': participations,
  }
}

/** Lists a branch's confirmed gatherings of the last year with their dates and valid kinds. Omits committee meetings. */
async function listRecentGatherings(ctx: Context, branch: Node, today: string) {
  const segments = await listConfirmedSegments(ctx, branch.county, [branch.id], addMonths(today, -12), today)
  const counting = segments.filter(({ valid, kind }) => valid && kind !== 'COMMITTEE_MEETING')
  return [...Map.groupBy(counting, ({ gatheringId }) => gatheringId)].map(([gatheringId, group]) => ({
    gatheringId,
    on: group[0]?.heldOn ?? today,
    kinds: group.map(({ kind }) => kind),
  }))
}
