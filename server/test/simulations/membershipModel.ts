/** A simple reference model of membership, votes and dues that uses no product code. The simulation compares the app with it. */

/** A person's status from the date `from` until the next period. */
interface MembershipPeriod {
  from: string
  /** The branch's name; null while the person is not a member in the province. */
  home: string | null
  full: boolean
}

export class MemberModel {
  readonly stretches: MembershipPeriod[] = []
  readonly rests: { from: string; until: string }[] = []
  /** Salaries in 分, each from its month until the next one's. Of two for the same month, the later entry counts. */
  readonly bases: { from: string; fen: number }[] = []
  paid = 0
  /** The last day on which their branch met. */
  metOn = ''
  memberId = ''
  readonly name: string
  /** The branch that holds the person's file, also while suspended or applying; null after the person has left. */
  branch: string | null

  constructor(name: string, branch: string) {
    this.name = name
    this.branch = branch
  }

  get last(): MembershipPeriod {
    return this.stretches.at(-1) ?? { from: '', home: null, full: false }
  }

  get isSuspended(): boolean {
    return this.branch !== null && this.stretches.length > 0 && this.last.home === null
  }

  becomes(from: string, change: Partial<MembershipPeriod>): void {
    this.stretches.push({ ...this.last, ...change, from })
  }

  homeOn(day: string): string | null {
    return this.stretches.findLast(({ from }) => from <= day)?.home ?? null
  }

  votesOn(day: string): boolean {
    const rests = this.rests.some(({ from, until }) => from <= day && day <= until)
    return this.homeOn(day) !== null && this.stretches.findLast(({ from }) => from <= day)?.full === true && !rests
  }

  /** Total dues in 分 up to the month `until`. A month counts if the person was a member on any of its days. */
  owes(until: string): number {
    let sum = 0
    for (let year = 2027; year <= Number(until.slice(0, 4)); year += 1)
      for (let n = 1; n <= 12; n += 1) {
        const month = `${year}-${String(n).padStart(2, '0')}`
        const wasMember =
          this.homeOn(`${month}-01`) !== null || this.stretches.some(({ from, home }) => home !== null && from.startsWith(month))
        const base = this.bases.toSorted((a, b) => a.from.localeCompare(b.from)).findLast(({ from }) => from <= month)
        if (month <= until && wasMember && base !== undefined) sum += monthlyDues(base.fen)
      }
    return sum
  }
}

/** Source: 党费规定 Art.2. The rate applies to the whole base; half a 分 is rounded up. */
const monthlyDues = (fen: number): number =>
  Math.floor((fen * (fen <= 300_000 ? 5 : fen <= 500_000 ? 10 : fen <= 1_000_000 ? 15 : 20) + 500) / 1000)
