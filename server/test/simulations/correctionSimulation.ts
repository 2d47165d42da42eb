/**
 * Enters one random history into two copies of a prefecture: into one as it happened, and into the other with mistakes, late entries and
 * their corrections. The history runs from October to March, with a merger.
 */
import { setClock } from '#platform'
import { addDays, SeededRandom } from '#rules'
import { createTestApp, type TestOrganisation } from '#test-app'
import { settleMemberChanges } from '../drivers/corrections.ts'
import { addDuesEntry, appointDuesClerks, assessDues, publishDues } from '../drivers/dues.ts'
import { type Balance, lockYear } from '../drivers/statistics.ts'
import { branches, firstDay, lastDay, mergedBranch, Prefecture, successor } from './prefecture.ts'

const roundDays = 14

interface TrueMember {
  name: string
  /** The true branch; null after a death or a transfer out of the province. */
  at: string | null
  /** The day of the last true change of branch. */
  since: string
  isLost: boolean
}

/** What the untidy copy still has to enter or correct for a member or a meeting. */
interface Pending {
  /** It must be done before the merger, which would make it impossible. */
  precedesMerger: boolean
  run: () => Promise<void>
}

class CorrectionSimulation {
  readonly clean = new Prefecture('净')
  readonly untidy = new Prefecture('杂')
  readonly people: TrueMember[] = []
  readonly pending = new Map<string, Pending>()
  readonly random: SeededRandom
  readonly counts: Record<string, number>
  today = firstDay
  isMerged = false

  constructor(random: SeededRandom, counts: Record<string, number>) {
    this.random = random
    this.counts = counts
  }

  get both(): Prefecture[] {
    return [this.clean, this.untidy]
  }

  setDay(day: string): void {
    this.today = this.clean.today = this.untidy.today = day
    setClock(new Date(`${day}T12:00:00+08:00`))
  }

  /** Returns the branch that holds the records of this one now. */
  current(at: string): string {
    return this.isMerged && at === mergedBranch ? successor : at
  }

  later(name: string, what: string, precedesMerger: boolean, run: () => Promise<void>): void {
    this.pending.set(name, { precedesMerger, run })
    this.counts[what] = (this.counts[what] ?? 0) + 1
  }

  async begin(members: number): Promise<void> {
    this.setDay(firstDay)
    for (let n = 0; n < members; n += 1)
      this.people.push({ name: `和${String.fromCodePoint(0x4e00 + n)}生`, at: this.random.of(branches), since: firstDay, isLost: false })
    for (const copy of this.both) {
      for (const at of branches) {
        const { secretary, branch } = await copy.office(at)
        await appointDuesClerks(secretary, branch)
      }
      // Two members have no changes, so that their payments can be mixed up.
      for (const { name, at } of [...this.people, { name: '李交费', at: '甲二' }, { name: '李未交', at: '甲二' }]) {
        await copy.register(name, at ?? '', '2020-01-01')
        const { secretary, branch } = await copy.office(at ?? '')
        await assessDues(secretary, branch, copy.member(name).memberId, { fen: 200_000, from: '2026-10' })
      }
    }
  }

  /** Enters a true change on time, late, or with a wrong day. @param enter enters it with a day */
  async enterTrueChange({ name, since }: TrueMember, kind: string, at: string, enter: (copy: Prefecture, on: string) => Promise<void>) {
    const { today, untidy, random } = this
    const precedesMerger = kind !== 'DIED'
    await enter(this.clean, today)
    const roll = random.below(3)
    if (roll === 0) return this.later(name, `late ${kind}`, precedesMerger, () => enter(untidy, today))
    const wrongDay = [addDays(today, -1 - random.below(40)), since].toSorted()[1] ?? today
    if (roll === 1 && wrongDay !== today) {
      await enter(untidy, wrongDay)
      return this.later(name, `${kind} too early`, precedesMerger, () => untidy.correct(name, this.current(at), kind, today))
    }
    this.later(name, `${kind} too late`, precedesMerger, async () => {
      await enter(untidy, this.today)
      if (this.today !== today) await untidy.correct(name, this.current(at), kind, today)
    })
  }

  async enterTrueEvent(person: TrueMember, at: string, other: string): Promise<void> {
    const { name } = person
    const roll = this.random.below(10)
    if (roll < 3) {
      await this.enterTrueChange(person, 'DIED', at, (copy, on) => copy.record(name, this.current(at), 'DIED', on))
      person.at = null
    } else if (roll < 7) {
      await this.enterTrueChange(person, 'MOVED_OUT', at, (copy, on) => copy.move(name, other, on))
      Object.assign(person, { at: other, since: this.today })
    } else if (roll < 9) {
      for (const copy of this.both) await copy.record(name, at, person.isLost ? 'FOUND' : 'LOST_CONTACT', this.today)
      person.isLost = !person.isLost
    } else {
      for (const copy of this.both) await copy.transferOut(name, at)
      person.at = null
    }
  }

  /** Enters something that never happened. */
  async enterMistake({ name, since }: TrueMember, at: string, other: string): Promise<void> {
    const { untidy, random, today } = this
    const day = [addDays(today, -random.below(40)), since].toSorted()[1] ?? today
    const roll = random.below(5)
    if (roll === 0) {
      await untidy.record(name, at, 'DIED', day)
      return this.later(name, 'wrong death', false, () => untidy.correct(name, this.current(at), 'DIED'))
    }
    if (roll === 1) {
      const copyName = `${name}${today}`
      await untidy.register(copyName, at, random.permille(500) ? '2020-01-01' : null)
      return this.later(name, 'double entry', true, () => untidy.correct(copyName, at, 'REGISTERED'))
    }
    if (roll === 2) {
      await untidy.transferOut(name, at)
      return this.later(name, 'wrong receipt', true, async () => {
        await untidy.correct(name, at, 'MOVED_OUT')
        await untidy.recallLetter(name, at)
      })
    }
    await untidy.move(name, other, day)
    this.later(name, roll === 3 ? 'wrong move' : 'wrong move, moved back', true, async () => {
      if (roll === 4) await untidy.move(name, at, this.today)
      await untidy.correct(name, at, 'MOVED_OUT')
    })
  }

  /** Enters a meeting with a wrong day, or one that was not held. */
  async enterMeeting(): Promise<void> {
    const { clean, untidy, random, today } = this
    const wasHeld = random.permille(600)
    if (wasHeld) await clean.holdMeeting(today)
    const id = await untidy.holdMeeting(addDays(today, -1 - random.below(40)))
    this.later(id, wasHeld ? 'meeting too early' : 'wrong meeting', false, () => untidy.correctMeeting(id, wasHeld ? today : undefined))
  }

  /** Enters a merger or a move that was never decided, and voids it. */
  async enterWrongRestructuring(): Promise<void> {
    const kind = this.isMerged ? 'MOVE' : 'MERGE'
    await this.untidy.restructureByMistake(kind, addDays(this.today, -this.random.below(40)))
    this.counts[`wrong ${kind}`] = (this.counts[`wrong ${kind}`] ?? 0) + 1
  }

  async finishPending(isDue: (pending: Pending) => boolean): Promise<void> {
    for (const [name, pending] of this.pending) {
      if (!isDue(pending)) continue
      this.pending.delete(name)
      await pending.run()
    }
  }

  async round(merges: boolean): Promise<void> {
    const { random } = this
    await this.finishPending(({ precedesMerger }) => (merges && precedesMerger) || random.permille(400))
    if (merges) {
      for (const copy of this.both) await copy.merge()
      this.isMerged = true
      for (const person of this.people) if (person.at === mergedBranch) Object.assign(person, { at: successor, since: this.today })
    }
    for (const person of merges ? [] : this.people) {
      const { name, at } = person
      if (at === null || this.pending.has(name) || !random.permille(300)) continue
      const other = random.of(branches.filter((each) => each !== at && this.current(each) === each))
      await (random.permille(450) ? this.enterTrueEvent(person, at, other) : this.enterMistake(person, at, other))
    }
    await this.enterMeeting()
    await settleMemberChanges(this.clean.testApp)
  }
}

/** What the two copies show at the end. */
export interface Outcome {
  clean: Awaited<ReturnType<typeof readOutcome>>
  untidy: Awaited<ReturnType<typeof readOutcome>>
  /** The untidy copy's first year when it was locked. */
  locked: Record<string, Balance> | undefined
}

async function readOutcome(copy: Prefecture) {
  const { secretary, branch } = await copy.office('甲二')
  const { closing } = await publishDues(secretary, branch, 2026)
  return {
    records: await copy.readRecords(),
    duesOf2026: closing,
    firstYear: await copy.fetchBalances(2026),
    secondYear: await copy.fetchBalances(2027),
  }
}

/**
 * @param seed the same seed gives the same run
 * @param locks locks the first year in January, while mistakes are still open
 * @param counts gets the number of mistakes of each kind
 */
export async function runCorrectionSimulation(
  seed: string,
  members: number,
  locks: boolean,
  counts: Record<string, number>,
): Promise<Outcome> {
  const simulation = new CorrectionSimulation(new SeededRandom(seed), counts)
  const { clean, untidy, random } = simulation
  const root: TestOrganisation = { name: '省委', kind: 'LOCAL_COMMITTEE', above: null, county: '530000' }
  const testApp = await createTestApp([root, ...clean.listOrganisations('5325'), ...untidy.listOrganisations('5306')])
  clean.testApp = untidy.testApp = testApp
  try {
    await simulation.begin(members)
    const mergerRound = 3 + random.below(7)
    let [locked, wrongPaymentId, paidOn] = [undefined as Outcome['locked'], '', '']
    for (let n = 1; addDays(firstDay, n * roundDays) < lastDay; n += 1) {
      simulation.setDay(addDays(firstDay, n * roundDays))
      await simulation.round(n === mergerRound)
      if (n === mergerRound - 1 || n === mergerRound + 1) await simulation.enterWrongRestructuring()
      if (n === 6) [, wrongPaymentId, paidOn] = [await clean.collect('李交费'), await untidy.collect('李未交'), simulation.today]
      if (n === 7 && locks) {
        await lockYear(await untidy.who('ORG_DEPARTMENT', '州'), untidy.node('州'), 2026)
        locked = await untidy.fetchBalances(2026)
      }
      if (n !== 8) continue
      const { secretary, branch } = await untidy.office('甲二')
      await addDuesEntry(secretary, branch, { kind: 'REVERSAL', entryId: wrongPaymentId, note: '记错人' })
      await untidy.collect('李交费', paidOn)
    }
    simulation.setDay(lastDay)
    await simulation.finishPending(() => true)
    await settleMemberChanges(testApp)
    return { clean: await readOutcome(clean), untidy: await readOutcome(untidy), locked }
  } finally {
    await testApp.close()
  }
}
