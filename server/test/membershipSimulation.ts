/**
 * Simulates three years in two counties through the API, with random admissions, transfers, mergers, ends of membership, dues and votes.
 */
import { randomUUID } from 'node:crypto'
import { expect } from 'vitest'
import { listAdmissions } from '#contract/membership/admission'
import * as cases from '#contract/core/cases'
import { putChange } from '#contract/directory/organisations'
import type { Role } from '#contract/roles'
import { type TestApp, createTestApp, type Person, type TestOrganisation } from '#test-app'
import { rosterOf } from '#modules/directory/members'
import { setClock, sql } from '#platform'
import type { Answers } from '#procedures'
import { addDays, addMonths, SeededRandom } from '#rules'
import { type Admitting, apply, goOn, meetOn, receiveBooks, settleAdmissions, takeAdmissionStep } from './admission.ts'
import { withApproval } from './approvals.ts'
import { assess, collect, nameClerks, remit } from './dues.ts'
import { Life } from './membershipModel.ts'
import { registerMembers } from './membership.ts'
import { runQueuedJobs } from './passTime.ts'
import { opening, resolve, takeIn } from './standing.ts'
import { type Balance, balanceOf, lockYear } from './statistics.ts'
import { acceptTransfer, approveTransfer, askTransfer, readCase, sayArrived, transferAway } from './transfer.ts'

const counties = { 甲: '532530', 乙: '530602' } as const
const branches = ['甲一', '甲二', '甲三', '乙一', '乙二', '乙三']
const townOf = (branch: string) => `${branch.charAt(0)}镇`
const tree: TestOrganisation[] = [
  { name: '省委', kind: 'LOCAL_COMMITTEE', above: null, county: '530000' },
  ...Object.entries(counties).flatMap(([name, county]): TestOrganisation[] => [
    { name: `${name}县`, kind: 'LOCAL_COMMITTEE', above: '省委', county },
    { name: `${name}镇`, kind: 'GRASSROOTS_COMMITTEE', above: `${name}县`, county },
    ...branches
      .filter((each) => each.startsWith(name))
      .map((each): TestOrganisation => ({ name: each, kind: 'BRANCH', above: `${name}镇`, county })),
  ]),
]
const salaries = [300_000, 300_001, 500_000, 500_001, 1_000_000, 1_000_001]
const hardDays = ['2027-01-31', '2027-12-31', '2028-01-01', '2028-02-29', '2028-12-31']

/** Counts by type of simulated event. */
export type Happened = Record<string, number>

class Province {
  today = '2027-01-01'
  readonly lives: Life[] = []
  /** Three members per branch who get no random events, so that the branch can always hold meetings. */
  readonly core: Life[] = []
  readonly living = [...branches]
  readonly merged = new Map<string, string>()
  readonly underWay = new Map<Life, { caseId: string; to: string }>()
  readonly admissions = new Map<Life, { next: number; from: string; metOn?: string; isExtended?: true }>()
  readonly people = new Map<string, { person: Person; since: string }>()
  readonly place: TestApp
  readonly dice: SeededRandom
  readonly happened: Happened

  constructor(testApp: TestApp, dice: SeededRandom, happened: Happened) {
    this.place = testApp
    this.dice = dice
    this.happened = happened
  }

  count(what: string, n = 1): void {
    this.happened[what] = (this.happened[what] ?? 0) + n
  }

  /** Returns the holder of this post, with a session opened today. */
  async who(role: Role, at: string): Promise<Person> {
    const key = `${role} ${at}`
    const known = this.people.get(key)
    if (known?.since === this.today) return known.person
    const person = await (known?.person.elsewhere(this.place.app) ?? this.place.signIn(role, at, { name: `${at}干部${this.people.size}` }))
    this.people.set(key, { person, since: this.today })
    return person
  }

  async office(name: string): Promise<Admitting> {
    const { place } = this
    const [secretary, recorder] = [await this.who('BRANCH_SECRETARY', name), await this.who('RECORDER', name)]
    return {
      app: place.app,
      branch: place.node(name),
      committee: place.node(townOf(name)),
      secretary,
      recorder,
      admin: await this.who('COMMITTEE_ADMIN', townOf(name)),
    }
  }

  async hands(name: string) {
    const { secretary, branch, admin, committee } = await this.office(name)
    return { branch: { who: secretary, at: branch }, sender: { who: admin, at: committee } }
  }

  on(day: string): void {
    this.today = day
    setClock(new Date(`${day}T12:00:00+08:00`))
  }

  async register(name: string, at: string): Promise<Life> {
    const { secretary, branch } = await this.office(at)
    const life = new Life(name, at)
    ;[life.memberId = ''] = await registerMembers(secretary, branch, 1, { name, branchSince: '2010-07-01' })
    life.becomes('2010-07-01', { home: at, full: true })
    return life
  }

  async setBase(life: Life, from: string): Promise<void> {
    const { recorder, branch } = await this.office(life.branch ?? '')
    const fen = this.dice.permille(400) ? this.dice.of(salaries) : 150_000 + this.dice.below(1_200_000)
    await assess(recorder, branch, life.memberId, { fen, from, reason: '工资变动' })
    life.bases.push({ from, fen })
  }

  /** Collects all outstanding dues and checks that each amount equals the model's. */
  async collect(name: string, among = this.lives): Promise<void> {
    const { recorder, branch } = await this.office(name)
    const payers = among.filter((life) => life.last.home === name)
    const booked = await collect(
      recorder,
      branch,
      payers.map(({ memberId }) => memberId),
    )
    for (const life of payers) {
      const fen = booked.find((entry) => entry.memberId === life.memberId)?.fen ?? 0
      expect(fen, `dues of ${life.name} on ${this.today}`).toBe(Math.max(0, life.owes(this.today.slice(0, 7)) - life.paid))
      life.paid += fen
    }
    this.count('payments', booked.length)
  }

  /** Holds a vote decided by a single ballot, and checks the number of eligible voters against the model. */
  async vote(name: string, title: string, passes: boolean): Promise<void> {
    const { recorder, secretary, branch } = await this.office(name)
    const eligible = [...this.core, ...this.lives].filter((life) => life.homeOn(this.today) === name && life.votesOn(this.today)).length
    const { resolutions } = await resolve(recorder, secretary, branch, title, Math.floor(eligible / 2) + Number(passes))
    expect(resolutions, `${title} in ${name} on ${this.today}`).toMatchObject([{ eligible, passed: passes }])
    this.met(name)
    this.count('votes')
  }

  met(name: string): void {
    for (const life of this.lives) if (life.branch === name) life.metOn = this.today
  }

  async change({ memberId, name, branch: at }: Life, what: string, more: Answers = {}): Promise<void> {
    const { recorder, branch, admin, committee } = await this.office(at ?? '')
    const answers = { member: { memberId, name }, what, ...(what === 'RIGHTS_REST' ? {} : { grounds: '已核实' }), ...more }
    const { id, state } = await recorder.call(cases.openCase, opening(branch, 'standing', answers))
    if (state === 'MEETING') {
      await this.vote(at ?? '', what === 'RESIGNED' ? `同意${name}退党` : `对${name}予以除名`, true)
      await takeIn(recorder, branch, id, 'voted')
    }
    if (state !== 'NOTED') await takeIn(admin, committee, id, 'approve')
    this.count(what)
  }

  end(life: Life, day = this.today): void {
    life.becomes(day, { home: null })
    life.branch = null
  }

  /** Applies a random event to an active or suspended member. */
  async befall(life: Life): Promise<void> {
    const { dice, today } = this
    const { home, from, full } = life.last
    const member = { memberId: life.memberId, name: life.name }
    const earlier = (days: number) => [addDays(today, -dice.below(days)), from].toSorted()[1] ?? today
    const lot = dice.below(100)
    if (lot < 14) {
      const on = earlier(60)
      await this.change(life, 'DIED', { on })
      this.end(life, on)
    } else if (this.underWay.has(life)) {
      // No other event happens during a transfer.
    } else if (home === null && addMonths(from, 24) <= today && lot < 70) {
      await this.change(life, 'REMOVED_LOST')
      this.end(life)
    } else if (home === null) {
      // Most suspended members stay out of contact.
      if (lot >= 40) return
      await this.change(life, 'RESTORED')
      life.becomes(today, { home: life.branch })
    } else if (lot < 54) {
      const to = dice.of(this.living.filter((each) => each !== home))
      const [{ branch, sender }, there] = [await this.hands(home), await this.hands(to)]
      const caseId = await askTransfer(branch, member, there.sender.at)
      await approveTransfer(sender, caseId)
      await acceptTransfer(there.sender, caseId, there.branch.at)
      this.underWay.set(life, { caseId, to })
    } else if (lot < 60) {
      await transferAway(member, await this.hands(home), today)
      this.end(life)
      this.count('left the province')
    } else if (lot < 64) {
      await this.change(life, 'RESIGNED')
      this.end(life)
    } else if (lot < 76 && full && !this.admissions.has(life) && life.metOn < addMonths(today, -7)) {
      await this.collect(home, [life])
      await this.change(life, 'LOST_CONTACT', { on: addMonths(today, -7) })
      await this.change(life, 'SUSPENDED_LOST')
      life.becomes(today, { home: null })
    } else if (lot < 86 && full && life.rests.length === 0) {
      const rest = { from: earlier(20), until: addDays(today, dice.below(400)) }
      await this.change(life, 'RIGHTS_REST', { on: rest.from, until: rest.until, document: '纪〔2027〕1号' })
      life.rests.push(rest)
    } else {
      const month = [addMonths(today, -dice.below(4)).slice(0, 7), life.bases[0]?.from ?? ''].toSorted()[1] ?? ''
      await this.setBase(life, month)
      this.count('bases changed')
    }
  }

  /** Confirms a transfer's arrival at the target branch, or at its successor after a merger. It must fail if the member has died. */
  async arrive(life: Life, { caseId, to: sent }: { caseId: string; to: string }): Promise<void> {
    this.underWay.delete(life)
    const to = this.merged.get(sent) ?? sent
    const { branch, sender } = await this.hands(to)
    // A merger has already moved the member there.
    if (life.branch === to) return void (await sayArrived(branch, caseId).catch(() => {}))
    if (life.branch === null) {
      await expect(sayArrived(branch, caseId)).rejects.toThrow(/refused: 4\d\d/)
      return this.count('transfers that came to nothing')
    }
    if ((await readCase(sender, caseId)).steps.some(({ step }) => step === 'accept')) await acceptTransfer(sender, caseId, branch.at)
    await sayArrived(branch, caseId)
    this.count(townOf(to) === townOf(life.branch) ? 'moved in the county' : 'moved to another county')
    life.becomes(this.today, { home: to })
    life.branch = to
  }

  /** Takes every admission step that is possible today. */
  async develop(life: Life): Promise<void> {
    const way = this.admissions.get(life)
    if (way === undefined || life.branch === null || this.today < way.from) return
    const before = way.next
    const office = await this.office(life.branch)
    // After a move, the admission continues in a new case at the new branch.
    const { items } = await office.secretary.call(listAdmissions, { params: { organisationId: office.branch.id } })
    const { id } = items.find(({ memberId }) => memberId === life.memberId) ?? expect.unreachable(`${life.name} is not in ${life.branch}`)
    let shown = await goOn(office, id, 23, this.today)
    if (shown.next?.number === 23 && (shown.next.earliest?.day ?? '') <= this.today) {
      const lot = this.dice.below(100)
      if (lot < 15 || (lot < 45 && way.isExtended === undefined)) return this.holdBack(life, id, lot < 15)
      shown = await goOn(office, id, 26, this.today)
    }
    way.from = shown.next?.earliest?.day ?? ''
    way.next = shown.next?.number ?? 26
    const passed = (step: number) => before <= step && step < way.next
    if ([12, 15, 23].some(passed)) this.met(life.branch)
    if (passed(15)) way.metOn = this.today
    if (passed(17)) {
      life.becomes(way.metOn ?? '', { home: life.branch })
      await this.setBase(life, (way.metOn ?? '').slice(0, 7))
      this.count('ADMITTED')
    }
    if (passed(24)) {
      life.becomes(this.today, { full: true })
      this.count('MADE_FULL')
    }
    if (way.next === 26) this.admissions.delete(life)
  }

  /** Extends or cancels a probation at its end. A cancellation ends the membership on the day of its approval. */
  async holdBack(life: Life, admissionId: string, cancels: boolean): Promise<void> {
    const [name, settled] = [life.branch ?? '', { settledOn: this.today }]
    const office = await this.office(name)
    await meetOn(office, this.today, [cancels ? { admissionId, motion: 'CANCEL' } : { admissionId, motion: 'EXTEND', months: 6 }])
    await takeAdmissionStep(office, admissionId, cancels ? 'disqualify' : 'extend', settled)
    this.met(name)
    if (cancels) this.end(life)
    else this.admissions.set(life, { next: 22, from: '', isExtended: true })
    this.count(cancels ? 'DISQUALIFIED' : 'probations extended')
  }

  async merge(): Promise<void> {
    const from = this.dice.of(this.living)
    const others = this.living.filter((each) => each !== from && townOf(each) === townOf(from))
    if (others.length < 2) return
    const into = this.dice.of(others)
    const { place } = this
    const params = { organisationId: place.node(from).id, changeId: randomUUID() }
    const body = {
      documentNo: '组〔2027〕1号',
      decidedOn: this.today,
      effectiveOn: this.today,
      change: { kind: 'MERGE' as const, into: place.node(into).id },
    }
    const department = await this.who('ORG_DEPARTMENT', `${from.charAt(0)}县`)
    await withApproval(await this.who('ORG_DEPARTMENT', '省委'), () => department.call(putChange, { params, body }))
    this.living.splice(this.living.indexOf(from), 1)
    this.merged.set(from, into)
    for (const life of [...this.core, ...this.lives].filter(({ branch }) => branch === from)) {
      if (life.last.home !== null) life.becomes(this.today, { home: into })
      life.branch = into
    }
    this.count('mergers')
  }

  async begin(histories: number): Promise<void> {
    this.on(this.today)
    for (const name of branches) {
      for (const n of [1, 2, 3]) this.core.push(await this.register(`老${name}${n}`, name))
      const office = await this.office(name)
      await nameClerks(office.secretary, office.branch, [office.recorder])
      await receiveBooks(office, histories)
    }
    for (let n = 0; n < histories; n += 1) {
      const [name, at] = [`和${String.fromCodePoint(0x4e00 + n)}生`, this.dice.of(branches)]
      const life = n % 10 === 0 ? new Life(name, at) : await this.register(name, at)
      this.lives.push(life)
      if (life.memberId !== '') await this.setBase(life, '2027-01')
      else {
        const { memberId } = await apply(await this.office(at), name, this.today)
        life.memberId = memberId
        this.admissions.set(life, { next: 2, from: '' })
      }
    }
  }

  async round(day: string, n: number): Promise<void> {
    const { dice } = this
    this.on(day > this.today ? day : this.today)
    for (const life of this.lives) if (life.branch !== null && life.stretches.length > 0 && dice.permille(45)) await this.befall(life)
    // After two years of suspension, the member gets an event in every round.
    for (const life of this.lives) if (life.isSuspended && addMonths(life.last.from, 24) <= this.today) await this.befall(life)
    await this.settle()
    // Advance by a few days, while the letters of introduction are in transit and still valid.
    this.on(addDays(this.today, dice.below(9)))
    if (dice.permille(80)) await this.merge()
    await this.settle()
    for (const life of this.underWay.keys()) if (dice.permille(400)) await this.befall(life)
    await this.settle()
    for (const [life, letter] of this.underWay) await this.arrive(life, letter)
    await this.settle()
    for (const life of this.lives) await this.develop(life)
    if (n % 3 === 2) for (const name of this.living) await this.collect(name)
    if (dice.permille(300)) await this.vote(dice.of(this.living), '修村里的路', dice.permille(500))
  }

  async settle(): Promise<void> {
    await settleAdmissions(this.place.app)
    await runQueuedJobs(this.place.app, 'transfers.look')
  }

  /** Checks rosters and voting rights against the model, on the day of every change and the day before. */
  async checkRosters(): Promise<void> {
    const all = [...this.core, ...this.lives]
    const edges = all.flatMap(({ stretches, rests }) => [
      ...stretches.map(({ from }) => from),
      ...rests.flatMap(({ from, until }) => [from, addDays(until, 1)]),
    ])
    const days = new Set(edges.filter((day) => day > '2027' && day <= this.today).flatMap((day) => [addDays(day, -1), day]))
    await this.place.inside(async (ctx) => {
      for (const day of days) {
        const rosters = await Promise.all(branches.map((name) => rosterOf(ctx, this.place.node(name), { day })))
        const found = rosters.flatMap((roster, n) => roster.map(({ name, hasVote }) => `${name} ${branches[n]} ${hasVote}`))
        const meant = all.flatMap((life) => (life.homeOn(day) === null ? [] : `${life.name} ${life.homeOn(day)} ${life.votesOn(day)}`))
        expect(found.toSorted(), day).toEqual(meant.toSorted())
      }
      const twice = await ctx.query(sql`
        select a.member_id from members.affiliation a join members.affiliation b on b.member_id = a.member_id and a.id < b.id
        where daterange(a.valid_from, a.valid_to) && daterange(b.valid_from, b.valid_to)`)
      expect(twice).toEqual([])
    })
    this.count('days whose rosters were compared', days.size)
  }

  async checkStatistics(locked: Balance | undefined): Promise<void> {
    const reader = await this.who('ORG_DEPARTMENT', '省委')
    for (const name of ['省委', '甲镇', '乙县', ...this.living]) {
      const within = name === '省委' ? '' : name.replace(/[镇县]$/, '')
      const heads = (year: number) =>
        [...this.core, ...this.lives].filter((life) => life.homeOn(`${year}-12-31`)?.startsWith(within)).length
      for (const year of [2027, 2028, 2029]) {
        const { beginning, changes, end, unexplained, ...said } = await balanceOf(reader, this.place.node(name), year)
        const which = `${name} ${year}: ${said.sentence}`
        expect([beginning + changes, unexplained], which).toEqual([end, 0])
        // Changes recorded after a year is locked count in the next year.
        if (locked === undefined || year > 2027) expect(end, which).toBe(heads(year))
        this.count('years balanced')
      }
    }
    if (locked !== undefined) expect(await balanceOf(reader, this.place.node('甲镇'), 2027)).toEqual(locked)
  }

  async checkMoney(): Promise<void> {
    let remitted = 0
    for (const name of this.living) {
      const { recorder, branch, admin, committee } = await this.office(name)
      await this.collect(name)
      remitted += await remit(recorder, branch, admin, committee)
    }
    expect(remitted).toBe(this.lives.reduce((sum, { paid }) => sum + paid, 0))
    this.count('分 remitted', remitted)
  }
}

/** Simulates `histories` members in a new test app and compares it with the model. @param seed the same seed gives the same run */
export async function liveHistories(seed: string, histories: number, happened: Happened): Promise<void> {
  const [place, dice] = [await createTestApp(tree), new SeededRandom(seed)]
  try {
    const province = new Province(place, dice, happened)
    await province.begin(histories)
    const locks = dice.permille(500)
    let locked: Balance | undefined
    for (let n = 0; n < 36; n += 1) {
      const first = addMonths('2027-01-01', n)
      const hard = hardDays.find((day) => day.startsWith(first.slice(0, 7)))
      await province.round(hard !== undefined && dice.permille(600) ? hard : addDays(first, 1 + dice.below(27)), n)
      if (!locks || n !== 12) continue
      const admin = await province.who('COMMITTEE_ADMIN', '甲镇')
      await lockYear(admin, place.node('甲镇'), 2027)
      locked = await balanceOf(admin, place.node('甲镇'), 2027)
    }
    province.on('2030-01-10')
    await province.checkMoney()
    await province.checkRosters()
    await province.checkStatistics(locked)
    province.count('histories', histories)
  } finally {
    await place.close()
  }
}
