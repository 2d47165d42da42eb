/** Demo data: 隔界村 has closed last year's review and is preparing this year's. Also adds pledges, talks and rectification items. */
import { createCaseWithHistory, type PastStep } from '#modules/core/cases'
import { listConfirmedSegments } from '#modules/party-life/meetings'
import { listDemoSites, type RosterMember, rosterOf } from '#modules/directory/members'
import { demoId, findNode, seatsOf } from '#modules/directory/organisations'
import { type Context, insert, type Node, type Services, sql } from '#platform'
import { addDays, dayOf, versionOf } from '#rules'
import { assessments, closedRectifications, probationaryOpinion, opinions, pledges, openRectifications } from './texts.ts'
import { type Grade, noVotes, type Votes } from '../read.ts'

/** Number of members who voted by phone last year. A smaller branch voted on paper. */
const usualPhoneVoters = 6

interface Village {
  branch: Node
  members: RosterMember[]
  secretary: RosterMember
  recorder: RosterMember
  committee: ReadonlySet<string>
  today: string
  year: string
  lastYear: string
}

export async function seed(ctx: Context, services: Services): Promise<void> {
  const { secrets } = services
  const branch = await findNode(ctx, demoId('branch', '隔界村'))
  if (branch === undefined) return
  const village = await loadVillage(ctx, branch)
  await seedClosedReview(ctx, village, (text) => secrets.seal(text))
  await seedReviewInPreparation(ctx, village)
  await seedTalks(ctx, village)
  await seedRectifications(ctx, village, services)
  await seedPledges(ctx, village, services)
}

/** Gives the same reviews to the branches below the demo users' committees, and to two more in each prefecture. */
export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const started = await ctx.query(sql<{ id: string }>`select organisation_id as id from reviews.review`)
  for (const { branch, isFeatured } of await listDemoSites(ctx, 2)) {
    if (started.some(({ id }) => id === branch.id)) continue
    const village = await loadVillage(ctx, branch)
    await seedClosedReview(ctx, village, (text) => services.secrets.seal(text))
    await seedReviewInPreparation(ctx, village)
    if (isFeatured) await seedTalks(ctx, village)
    // The assessment of 昭通公路局 has an indicator for them.
    if (branch.id === demoId('highways', '530602000000'))
      await seedRectifications(ctx, village, services, { closed: closedRectifications.slice(1), open: [] })
    ctx.happened('reviews.review.closed', branch, branch.id, { data: { year: village.lastYear } })
  }
}

async function loadVillage(ctx: Context, branch: Node): Promise<Village> {
  const [members, seats] = await Promise.all([rosterOf(ctx, branch), seatsOf(ctx, [branch.id])])
  const holder = (role: string) => members.find(({ memberId }) => seats.some((seat) => seat.role === role && seat.memberId === memberId))
  const [secretary, recorder] = [holder('书记') ?? members[0], holder('组织委员') ?? members[1]]
  if (secretary === undefined || recorder === undefined) throw new Error('the members of the demo come before their reviews')
  const today = dayOf(ctx.now)
  const year = today.slice(0, 4)
  const committee = new Set(seats.flatMap(({ memberId }) => (memberId === null ? [] : [memberId])))
  return { branch, members, secretary, recorder, committee, today, year, lastYear: String(Number(year) - 1) }
}

/** Picks a grade: 优秀 for at most a third, 基本合格 for the last member, and 合格 for the rest. */
function gradeOf(member: RosterMember, n: number, members: readonly RosterMember[]): Grade | null {
  if (member.probationary) return null
  if (n < Math.floor(members.length / 3)) return 'EXCELLENT'
  return n === members.length - 1 ? 'BASICALLY_QUALIFIED' : 'QUALIFIED'
}

/** Distributes `cast` votes so that most match the grade. */
function buildVotes(grade: Grade | null, cast: number): Votes {
  if (grade === null) return noVotes()
  const other = grade === 'EXCELLENT' ? 'QUALIFIED' : 'EXCELLENT'
  const some = Math.floor(cast / 4)
  return { ...noVotes(), [grade]: cast - some, [other]: some }
}

async function seedClosedReview(
  ctx: Context,
  { branch, members, secretary, lastYear }: Village,
  seal: (text: string) => Buffer,
): Promise<void> {
  const phoneVoters = members.length < usualPhoneVoters ? 0 : usualPhoneVoters
  const segments = await listConfirmedSegments(ctx, branch.county, [branch.id], `${lastYear}-01-01`, `${lastYear}-12-31`)
  const meeting = segments.find(({ kind }) => kind === 'ORG_LIFE_MEETING')
  const on = meeting?.heldOn ?? `${lastYear}-12-10`
  const prepared = Object.fromEntries(
    ['STUDY', 'TALKS', 'OPINIONS', 'SELF_CHECK'].map((step, n) => [step, { doneOn: addDays(on, -20 + n * 5), note: '' }]),
  )
  const key = { county: branch.county, organisationId: branch.id, year: lastYear, path: branch.path }
  await ctx.query(
    insert('reviews.review', {
      ...key,
      state: 'CLOSED',
      gatheringId: meeting?.gatheringId ?? null,
      preparation: prepared,
      people: members.length,
      ballots: phoneVoters,
      massVoters: 12,
      ruleVersion: versionOf('LIFE-REVIEW', { on: `${lastYear}-01-01`, at: branch.county }),
      closedOn: addDays(on, 7),
      closedByName: secretary.name,
    }),
  )
  const people = members.map((member, n) => {
    const { memberId, name, probationary } = member
    const grade = gradeOf(member, n, members)
    return {
      ...key,
      memberId,
      name,
      probationary,
      grade,
      assessmentSealed: seal(
        JSON.stringify({ text: assessments[n % assessments.length] ?? '', ownGrade: grade === null ? null : 'QUALIFIED' }),
      ),
      opinionSealed: seal(grade === null ? probationaryOpinion : opinions[grade]),
      phones: buildVotes(grade, phoneVoters),
      paper: buildVotes(grade, members.length - phoneVoters),
      masses: buildVotes(grade, 12),
    }
  })
  await ctx.query(insert('reviews.person', people))
  await ctx.query(
    insert(
      'reviews.voter',
      members.slice(0, phoneVoters).map(({ memberId }) => ({ ...key, memberId })),
    ),
  )
}

async function seedReviewInPreparation(ctx: Context, { branch, members, today, year }: Village): Promise<void> {
  const preparation = { STUDY: { doneOn: addDays(today, -6), note: '集中学习党章和支部工作条例，外出党员用手机学。' } }
  const key = { county: branch.county, organisationId: branch.id, year, path: branch.path }
  await ctx.query(insert('reviews.review', { ...key, state: 'PREPARING', preparation, people: members.length }))
  const people = members.map(({ memberId, name, probationary }) => ({ ...key, memberId, name, probationary }))
  await ctx.query(insert('reviews.person', people))
}

/** Seeds talks among committee members, between them and most members, and between some members. */
async function seedTalks(ctx: Context, { branch, members, committee, today, year }: Village): Promise<void> {
  const leaders = members.filter(({ memberId }) => committee.has(memberId))
  const others = members.filter(({ memberId }) => !committee.has(memberId))
  const pairs = [
    ...leaders.flatMap((one, n) => leaders.slice(n + 1).map((other) => [one, other] as const)),
    ...others.slice(0, -2).flatMap((other, n) => {
      const leader = leaders[n % Math.max(1, leaders.length)]
      return leader === undefined ? [] : [[leader, other] as const]
    }),
    ...others.slice(0, 4).flatMap((one, n) => {
      const other = others[n + 1]
      return n % 2 === 0 && other !== undefined ? [[one, other] as const] : []
    }),
  ]
  const rows = pairs.map(([a, b], n) => {
    const [one, other] = a.memberId < b.memberId ? [a, b] : [b, a]
    const day = addDays(today, -4 - n * 3)
    return {
      county: branch.county,
      id: demoId('talk', one.memberId, other.memberId),
      organisationId: branch.id,
      path: branch.path,
      day: day < `${year}-01-01` ? `${year}-01-01` : day,
      memberId: one.memberId,
      name: one.name,
      otherMemberId: other.memberId,
      otherName: other.name,
    }
  })
  await ctx.query(insert('reviews.talk', rows))
}

/** Returns a builder for the past steps of a case. Its argument makes the step ids unique per case. */
const pastStep =
  (key: string) =>
  (step: string, side: string, on: string, byName: string, answers: PastStep['answers']): PastStep => ({
    id: demoId('step', step, key),
    step,
    side,
    on,
    byName,
    nodeId: null,
    accountId: null,
    answers,
  })

const memberRef = ({ memberId, name }: RosterMember) => ({ memberId, name })

/** Seeds last year's rectification items. By default two are verified, one is in progress and one awaits verification. */
async function seedRectifications(
  ctx: Context,
  { branch, members, secretary, recorder, today, lastYear }: Village,
  services: Services,
  { closed, open } = { closed: [...closedRectifications], open: [...openRectifications] },
): Promise<void> {
  const ownerOf = (n: number) => members[(n * 3 + 2) % members.length] ?? recorder
  const items = [
    ...closed.map((item, n) => ({
      ...item,
      note: null,
      owner: ownerOf(n),
      dueOn: addDays(today, -120 + n * 30),
      doneOn: addDays(today, -130 + n * 30),
    })),
    ...open.map((item, n) => ({
      ...item,
      verified: null,
      owner: ownerOf(n + 2),
      dueOn: addDays(today, item.inDays),
      doneOn: addDays(today, -1),
    })),
  ]
  for (const { problem, measure, owner, dueOn, doneOn, note, done, verified } of items) {
    const step = pastStep(`${branch.id} ${problem}`)
    const item = { year: lastYear, problem, measure, owner: memberRef(owner), dueOn }
    const rows = [
      step('open', 'branch', addDays(doneOn, -30), recorder.name, item),
      ...(note === null ? [] : [step('follow', 'branch', addDays(today, -3), recorder.name, { note })]),
      ...(done === null ? [] : [step('finish', 'owner', doneOn, owner.name, { done })]),
      ...(verified === null ? [] : [step('verify', 'verifier', addDays(dueOn, 2), secretary.name, { verdict: verified })]),
    ]
    await createCaseWithHistory(ctx, services, {
      id: demoId('rectification', branch.id, problem),
      organisation: branch,
      procedure: 'rectification',
      rows,
    })
  }
}

/** Seeds this year's pledges. The first is already fulfilled. */
async function seedPledges(ctx: Context, { branch, members, year, today }: Village, services: Services): Promise<void> {
  for (const [n, member] of members.slice(0, pledges.length).entries()) {
    const text = pledges[n]
    const step = pastStep(text ?? '')
    const rows = [
      step('open', 'member', `${year}-01-01`, member.name, { member: memberRef(member), text, dueOn: `${year}-12-31` }),
      ...(n === 0
        ? [step('close', 'member', addDays(today, -10), member.name, { closing: '采收时出工六天，两户的草果都按时收完。' })]
        : []),
    ]
    await createCaseWithHistory(ctx, services, {
      id: demoId('promise', member.memberId, year),
      organisation: branch,
      procedure: 'promise',
      rows,
    })
  }
}
