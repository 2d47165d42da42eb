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
import {
  type AdmissionActors,
  applyForAdmission,
  advanceAdmission,
  holdAdmissionMeeting,
  receiveBooks,
  settleAdmissions,
  takeAdmissionStep,
} from '../drivers/admission.ts'
import { withApproval } from '../drivers/approvals.ts'
import { assessDues, collectDues, appointDuesClerks, remitDues } from '../drivers/dues.ts'
import { MemberModel } from './membershipModel.ts'
import { registerMembers } from '../drivers/membership.ts'
import { runQueuedJobs } from '../harness/passTime.ts'
import { branchCaseRequest, holdResolutionMeeting, takeCaseStep } from '../drivers/standing.ts'
import { type Balance, fetchYearBalance, lockYear } from '../drivers/statistics.ts'
import { acceptTransfer, approveTransfer, requestTransfer, readCase, confirmArrival, transferOutOfProvince } from '../drivers/transfer.ts'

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
const boundaryDates = ['2027-01-31', '2027-12-31', '2028-01-01', '2028-02-29', '2028-12-31']

/** Counts by type of simulated event. */
export type EventCounts = Record<string, number>

class MembershipSimulation {
  today = '2027-01-01'
  readonly lives: MemberModel[] = []
  /** Three members per branch who get no random events, so that the branch can always hold meetings. */
  readonly core: MemberModel[] = []
  readonly living = [...branches]
  readonly merged = new Map<string, string>()
  readonly underWay = new Map<MemberModel, { caseId: string; to: string }>()
  readonly admissions = new Map<MemberModel, { next: number; from: string; metOn?: string; isExtended?: true }>()
  readonly people = new Map<string, { person: Person; since: string }>()
  readonly place: TestApp
  readonly dice: SeededRandom
  readonly happened: EventCounts

  constructor(testApp: TestApp, random: SeededRandom, eventCounts: EventCounts) {
    this.place = testApp
    this.dice = random
    this.happened = eventCounts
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

  async office(name: string): Promise<AdmissionActors> {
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

  async register(name: string, at: string): Promise<MemberModel> {
    const { secretary, branch } = await this.office(at)
    const model = new MemberModel(name, at)
    ;[model.memberId = ''] = await registerMembers(secretary, branch, 1, { name, branchSince: '2010-07-01' })
    model.becomes('2010-07-01', { home: at, full: true })
    return model
  }

  async setBase(model: MemberModel, from: string): Promise<void> {
    const { recorder, branch } = await this.office(model.branch ?? '')
    const fen = this.dice.permille(400) ? this.dice.of(salaries) : 150_000 + this.dice.below(1_200_000)
    await assessDues(recorder, branch, model.memberId, { fen, from, reason: '工资变动' })
    model.bases.push({ from, fen })
  }

  /** Collects all outstanding dues and checks that each amount equals the model's. */
  async collect(name: string, among = this.lives): Promise<void> {
    const { recorder, branch } = await this.office(name)
    const payers = among.filter((model) => model.last.home === name)
    const booked = await collectDues(
      recorder,
      branch,
      payers.map(({ memberId }) => memberId),
    )
    for (const model of payers) {
      const fen = booked.find((entry) => entry.memberId === model.memberId)?.fen ?? 0
      expect(fen, `dues of ${model.name} on ${this.today}`).toBe(Math.max(0, model.owes(this.today.slice(0, 7)) - model.paid))
      model.paid += fen
    }
    this.count('payments', booked.length)
  }

  /** Holds a vote decided by a single ballot, and checks the number of eligible voters against the model. */
  async vote(name: string, title: string, passes: boolean): Promise<void> {
    const { recorder, secretary, branch } = await this.office(name)
    const eligible = [...this.core, ...this.lives].filter((model) => model.homeOn(this.today) === name && model.votesOn(this.today)).length
    const { resolutions } = await holdResolutionMeeting(recorder, secretary, branch, title, Math.floor(eligible / 2) + Number(passes))
    expect(resolutions, `${title} in ${name} on ${this.today}`).toMatchObject([{ eligible, passed: passes }])
    this.met(name)
    this.count('votes')
  }

  met(name: string): void {
    for (const model of this.lives) if (model.branch === name) model.metOn = this.today
  }

  async change({ memberId, name, branch: at }: MemberModel, what: string, more: Answers = {}): Promise<void> {
    const { recorder, branch, admin, committee } = await this.office(at ?? '')
    const answers = { member: { memberId, name }, what, ...(what === 'RIGHTS_REST' ? {} : { grounds: '已核实' }), ...more }
    const { id, state } = await recorder.call(cases.openCase, branchCaseRequest(branch, 'standing', answers))
    if (state === 'MEETING') {
      await this.vote(at ?? '', what === 'RESIGNED' ? `同意${name}退党` : `对${name}予以除名`, true)
      await takeCaseStep(recorder, branch, id, 'voted')
    }
    if (state !== 'NOTED') await takeCaseStep(admin, committee, id, 'approve')
    this.count(what)
  }

  end(model: MemberModel, day = this.today): void {
    model.becomes(day, { home: null })
    model.branch = null
  }

  /** Applies a random event to an active or suspended member. */
  async befall(model: MemberModel): Promise<void> {
    const { dice, today } = this
    const { home, from, full } = model.last
    const member = { memberId: model.memberId, name: model.name }
    const earlier = (days: number) => [addDays(today, -dice.below(days)), from].toSorted()[1] ?? today
    const roll = dice.below(100)
    if (roll < 14) {
      const on = earlier(60)
      await this.change(model, 'DIED', { on })
      this.end(model, on)
    } else if (this.underWay.has(model)) {
      // No other event happens during a transfer.
    } else if (home === null && addMonths(from, 24) <= today && roll < 70) {
      await this.change(model, 'REMOVED_LOST')
      this.end(model)
    } else if (home === null) {
      // Most suspended members stay out of contact.
      if (roll >= 40) return
      await this.change(model, 'RESTORED')
      model.becomes(today, { home: model.branch })
    } else if (roll < 54) {
      const to = dice.of(this.living.filter((each) => each !== home))
      const [{ branch, sender }, there] = [await this.hands(home), await this.hands(to)]
      const caseId = await requestTransfer(branch, member, there.sender.at)
      await approveTransfer(sender, caseId)
      await acceptTransfer(there.sender, caseId, there.branch.at)
      this.underWay.set(model, { caseId, to })
    } else if (roll < 60) {
      await transferOutOfProvince(member, await this.hands(home), today)
      this.end(model)
      this.count('left the province')
    } else if (roll < 64) {
      await this.change(model, 'RESIGNED')
      this.end(model)
    } else if (roll < 76 && full && !this.admissions.has(model) && model.metOn < addMonths(today, -7)) {
      await this.collect(home, [model])
      await this.change(model, 'LOST_CONTACT', { on: addMonths(today, -7) })
      await this.change(model, 'SUSPENDED_LOST')
      model.becomes(today, { home: null })
    } else if (roll < 86 && full && model.rests.length === 0) {
      const rest = { from: earlier(20), until: addDays(today, dice.below(400)) }
      await this.change(model, 'RIGHTS_REST', { on: rest.from, until: rest.until, document: '纪〔2027〕1号' })
      model.rests.push(rest)
    } else {
      const month = [addMonths(today, -dice.below(4)).slice(0, 7), model.bases[0]?.from ?? ''].toSorted()[1] ?? ''
      await this.setBase(model, month)
      this.count('bases changed')
    }
  }

  /** Confirms a transfer's arrival at the target branch, or at its successor after a merger. It must fail if the member has died. */
  async arrive(model: MemberModel, { caseId, to: sent }: { caseId: string; to: string }): Promise<void> {
    this.underWay.delete(model)
    const to = this.merged.get(sent) ?? sent
    const { branch, sender } = await this.hands(to)
    // A merger has already moved the member there.
    if (model.branch === to) return void (await confirmArrival(branch, caseId).catch(() => {}))
    if (model.branch === null) {
      await expect(confirmArrival(branch, caseId)).rejects.toThrow(/refused: 4\d\d/)
      return this.count('transfers that came to nothing')
    }
    if ((await readCase(sender, caseId)).steps.some(({ step }) => step === 'accept')) await acceptTransfer(sender, caseId, branch.at)
    await confirmArrival(branch, caseId)
    this.count(townOf(to) === townOf(model.branch) ? 'moved in the county' : 'moved to another county')
    model.becomes(this.today, { home: to })
    model.branch = to
  }

  /** Takes every admission step that is possible today. */
  async develop(model: MemberModel): Promise<void> {
    const progress = this.admissions.get(model)
    if (progress === undefined || model.branch === null || this.today < progress.from) return
    const before = progress.next
    const office = await this.office(model.branch)
    // After a move, the admission continues in a new case at the new branch.
    const { items } = await office.secretary.call(listAdmissions, { params: { organisationId: office.branch.id } })
    const { id } =
      items.find(({ memberId }) => memberId === model.memberId) ?? expect.unreachable(`${model.name} is not in ${model.branch}`)
    let admission = await advanceAdmission(office, id, 23, this.today)
    if (admission.next?.number === 23 && (admission.next.earliest?.day ?? '') <= this.today) {
      const roll = this.dice.below(100)
      if (roll < 15 || (roll < 45 && progress.isExtended === undefined)) return this.holdBack(model, id, roll < 15)
      admission = await advanceAdmission(office, id, 26, this.today)
    }
    progress.from = admission.next?.earliest?.day ?? ''
    progress.next = admission.next?.number ?? 26
    const passed = (step: number) => before <= step && step < progress.next
    if ([12, 15, 23].some(passed)) this.met(model.branch)
    if (passed(15)) progress.metOn = this.today
    if (passed(17)) {
      model.becomes(progress.metOn ?? '', { home: model.branch })
      await this.setBase(model, (progress.metOn ?? '').slice(0, 7))
      this.count('ADMITTED')
    }
    if (passed(24)) {
      model.becomes(this.today, { full: true })
      this.count('MADE_FULL')
    }
    if (progress.next === 26) this.admissions.delete(model)
  }

  /** Extends or cancels a probation at its end. A cancellation ends the membership on the day of its approval. */
  async holdBack(model: MemberModel, admissionId: string, cancels: boolean): Promise<void> {
    const [name, settled] = [model.branch ?? '', { settledOn: this.today }]
    const office = await this.office(name)
    await holdAdmissionMeeting(office, this.today, [
      cancels ? { admissionId, motion: 'CANCEL' } : { admissionId, motion: 'EXTEND', months: 6 },
    ])
    await takeAdmissionStep(office, admissionId, cancels ? 'disqualify' : 'extend', settled)
    this.met(name)
    if (cancels) this.end(model)
    else this.admissions.set(model, { next: 22, from: '', isExtended: true })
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
    for (const model of [...this.core, ...this.lives].filter(({ branch }) => branch === from)) {
      if (model.last.home !== null) model.becomes(this.today, { home: into })
      model.branch = into
    }
    this.count('mergers')
  }

  async begin(histories: number): Promise<void> {
    this.on(this.today)
    for (const name of branches) {
      for (const n of [1, 2, 3]) this.core.push(await this.register(`老${name}${n}`, name))
      const office = await this.office(name)
      await appointDuesClerks(office.secretary, office.branch, [office.recorder])
      await receiveBooks(office, histories)
    }
    for (let n = 0; n < histories; n += 1) {
      const [name, at] = [`和${String.fromCodePoint(0x4e00 + n)}生`, this.dice.of(branches)]
      const model = n % 10 === 0 ? new MemberModel(name, at) : await this.register(name, at)
      this.lives.push(model)
      if (model.memberId !== '') await this.setBase(model, '2027-01')
      else {
        const { memberId } = await applyForAdmission(await this.office(at), name, this.today)
        model.memberId = memberId
        this.admissions.set(model, { next: 2, from: '' })
      }
    }
  }

  async round(day: string, n: number): Promise<void> {
    const { dice } = this
    this.on(day > this.today ? day : this.today)
    for (const model of this.lives) if (model.branch !== null && model.stretches.length > 0 && dice.permille(45)) await this.befall(model)
    // After two years of suspension, the member gets an event in every round.
    for (const model of this.lives) if (model.isSuspended && addMonths(model.last.from, 24) <= this.today) await this.befall(model)
    await this.settle()
    // Advance by a few days, while the letters of introduction are in transit and still valid.
    this.on(addDays(this.today, dice.below(9)))
    if (dice.permille(80)) await this.merge()
    await this.settle()
    for (const model of this.underWay.keys()) if (dice.permille(400)) await this.befall(model)
    await this.settle()
    for (const [model, letter] of this.underWay) await this.arrive(model, letter)
    await this.settle()
    for (const model of this.lives) await this.develop(model)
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
        const expected = all.flatMap((model) =>
          model.homeOn(day) === null ? [] : `${model.name} ${model.homeOn(day)} ${model.votesOn(day)}`,
        )
        expect(found.toSorted(), day).toEqual(expected.toSorted())
      }
      const overlapping = await ctx.query(sql`
        select a.member_id from members.affiliation a join members.affiliation b on b.member_id = a.member_id and a.id < b.id
        where daterange(a.valid_from, a.valid_to) && daterange(b.valid_from, b.valid_to)`)
      expect(overlapping).toEqual([])
    })
    this.count('days whose rosters were compared', days.size)
  }

  async checkStatistics(locked: Balance | undefined): Promise<void> {
    const reader = await this.who('ORG_DEPARTMENT', '省委')
    for (const name of ['省委', '甲镇', '乙县', ...this.living]) {
      const within = name === '省委' ? '' : name.replace(/[镇县]$/, '')
      const memberCount = (year: number) =>
        [...this.core, ...this.lives].filter((model) => model.homeOn(`${year}-12-31`)?.startsWith(within)).length
      for (const year of [2027, 2028, 2029]) {
        const { beginning, changes, end, unexplained, ...balance } = await fetchYearBalance(reader, this.place.node(name), year)
        const which = `${name} ${year}: ${balance.sentence}`
        expect([beginning + changes, unexplained], which).toEqual([end, 0])
        // Changes recorded after a year is locked count in the next year.
        if (locked === undefined || year > 2027) expect(end, which).toBe(memberCount(year))
        this.count('years balanced')
      }
    }
    if (locked !== undefined) expect(await fetchYearBalance(reader, this.place.node('甲镇'), 2027)).toEqual(locked)
  }

  async checkMoney(): Promise<void> {
    let remitted = 0
    for (const name of this.living) {
      const { recorder, branch, admin, committee } = await this.office(name)
      await this.collect(name)
      remitted += await remitDues(recorder, branch, admin, committee)
    }
    expect(remitted).toBe(this.lives.reduce((sum, { paid }) => sum + paid, 0))
    this.count('分 remitted', remitted)
  }
}

/** Simulates `histories` members in a new test app and compares it with the model. @param seed the same seed gives the same run */
export async function runMembershipSimulation(seed: string, histories: number, eventCounts: EventCounts): Promise<void> {
  const [testApp, random] = [await createTestApp(tree), new SeededRandom(seed)]
  try {
    const simulation = new MembershipSimulation(testApp, random, eventCounts)
    await simulation.begin(histories)
    const locks = random.permille(500)
    let locked: Balance | undefined
    for (let n = 0; n < 36; n += 1) {
      const first = addMonths('2027-01-01', n)
      const boundaryDate = boundaryDates.find((day) => day.startsWith(first.slice(0, 7)))
      await simulation.round(boundaryDate !== undefined && random.permille(600) ? boundaryDate : addDays(first, 1 + random.below(27)), n)
      if (!locks || n !== 12) continue
      const admin = await simulation.who('COMMITTEE_ADMIN', '甲镇')
      await lockYear(admin, testApp.node('甲镇'), 2027)
      locked = await fetchYearBalance(admin, testApp.node('甲镇'), 2027)
    }
    simulation.on('2030-01-10')
    await simulation.checkMoney()
    await simulation.checkRosters()
    await simulation.checkStatistics(locked)
    simulation.count('histories', histories)
  } finally {
    await testApp.close()
  }
}
