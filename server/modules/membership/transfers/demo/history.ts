/** Demo history: completed and running transfers in every prefecture, and a member on the way to each demo user's branch. */
import { type DemoSite, listDemoSites } from '#modules/directory/members'
import { appointDemoActor, openDemoCase } from '#modules/directory/organisations'
import { type Context, type Node, type Services, sql } from '#platform'
import { addDays, dayOf, SeededRandom } from '#rules'
import { findAreaChoice } from '../areaChoices.ts'

interface DemoTransfer {
  from: DemoSite
  /** Undefined for another province. */
  to: DemoSite | undefined
  daysAgo: number
  until: 'APPROVING' | 'ACCEPTED' | 'DONE'
}

const otherProvinces = [
  { province: '44', addressee: '中共东莞市长安镇委员会' },
  { province: '33', addressee: '中共义乌市佛堂镇委员会' },
  { province: '51', addressee: '中共成都市双流区黄水镇委员会' },
  { province: '35', addressee: '中共晋江市陈埭镇委员会' },
  { province: '31', addressee: '中共上海市闵行区莘庄镇委员会' },
]
const choice = ({ id, name }: Node) => ({ entryId: id, name, organisationId: id })

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const sites = await listDemoSites(ctx, 6)
  // These branches keep their dues on paper, so that no ledger has payments from after a member left.
  const senders = sites.filter(({ sample }) => sample === 6)
  const featured = sites.filter(({ isFeatured }) => isFeatured)
  const neighbours = featured.flatMap(({ committee }) => sites.find((site) => site.committee === committee && !site.isFeatured) ?? [])
  const transfers = [
    ...senders.flatMap((from, n): DemoTransfer[] => [
      { from, to: n % 4 === 3 ? undefined : senders[(n + 5) % senders.length], daysAgo: 20 + ((n * 7) % 16) * 21, until: 'DONE' },
      { from, to: featured[n], daysAgo: 5 + (n % 6), until: 'ACCEPTED' },
    ]),
    ...[...new Set(neighbours)].map((from): DemoTransfer => ({ from, to: undefined, daysAgo: 1, until: 'APPROVING' })),
  ]
  for (const transfer of transfers) await addTransfer(ctx, services, transfer)
  if (neighbours[0] !== undefined) await addOutsideGuest(ctx, services, neighbours[0].branch)
}

/** Registers a floating member from Guizhou, whose membership is not transferred. */
async function addOutsideGuest(ctx: Context, services: Services, branch: Node): Promise<void> {
  const arrivedOn = dayOf(ctx.now)
  await openDemoCase(await appointDemoActor(ctx, services, branch, 'BRANCH_SECRETARY'), arrivedOn, 'floating-in', {
    person: { name: '黄正勇', identityNumber: '520000198803120013', phone: '' },
    home: '兴义市乌沙镇窑上村党支部',
    area: await findAreaChoice(ctx, '522301'),
    documentNo: '乌沙第018号',
    arrivedOn,
  })
}

/** Finds the youngest ordinary member who has no seat and no transfer. */
const findMover = (ctx: Context, { county, id }: Node) =>
  ctx.find(sql<{ memberId: string; name: string }>`
    select id as member_id, name from members.member m
    where county = ${county} and organisation_id = ${id} and stage = 'FULL' and membership = 'NORMAL' and mobility = 'RESIDENT' and contact = 'IN_CONTACT'
      and not exists (select from transfers.transfer t where t.member_id = m.id)
      and exists (select from members.affiliation a where a.county = m.county and a.member_id = m.id and a.valid_to is null and a.valid_from < platform.today() - 365)
      and not exists (select from organisations.term t join organisations.organisation o on o.id = t.organisation_id
        where o.county in (m.county, left(m.county, 4) || '00') and starts_with(m.path, o.path) and t.seats @> jsonb_build_array(jsonb_build_object('memberId', m.id)))
    order by born_on desc, id limit 1`)

async function addTransfer(ctx: Context, services: Services, { from, to, daysAgo, until }: DemoTransfer): Promise<void> {
  const member = await findMover(ctx, from.branch)
  if (member === undefined) return
  const day = (n: number) => addDays(dayOf(ctx.now), n - daysAgo)
  const secretary = await appointDemoActor(ctx, services, from.branch, 'BRANCH_SECRETARY')
  const sender = await appointDemoActor(ctx, services, from.committee, 'COMMITTEE_ADMIN')
  const receiver = to && (await appointDemoActor(ctx, services, to.committee, 'COMMITTEE_ADMIN'))
  const home = to && (await appointDemoActor(ctx, services, to.branch, 'BRANCH_SECRETARY'))
  const destination = to
    ? { where: 'INSIDE', committee: choice(to.committee) }
    : { where: 'OUTSIDE', ...new SeededRandom(member.memberId).of(otherProvinces) }
  const { state, take } = await openDemoCase(secretary, day(0), 'transfer', {
    member,
    ...destination,
    cause: daysAgo % 2 ? 'WORK' : 'HOME',
  })
  if (state === 'AT_BRANCH') await take(secretary, day(0), 'confirmDues', { paid: 'THIS' })
  if (until === 'APPROVING') return
  await take(sender, day(1), 'approve')
  if (receiver && home) await take(receiver, day(3), 'accept', { newBranch: choice(home.node) })
  if (until === 'ACCEPTED') return
  if (home) await take(home, day(9), 'arrive')
  else await take(sender, day(16), 'receipt', { receivedOn: day(12) })
}
