/**
 * Finds the fewest days that meet all requirements, and among those the cheapest. A requirement needs a number of distinct days in a date
 * range. Months, quarters and years are nested and never partly overlap, so dynamic programming gives an exact result: each range combines
 * the cheapest choices of 0, 1, 2 … days from the ranges inside it.
 */

export interface DayRequirement {
  from: string
  until: string
  /** Number of distinct days required. */
  times: number
}

export interface DayCost {
  day: string
  /** Lower is better; never negative. */
  cost: number
}

interface RangeNode {
  from: string
  until: string
  times: number
  inside: RangeNode[]
}

/** The cheapest choice for each number of days (the index); `undefined` if that number is not feasible. */
type Choices = ({ cost: number; days: string[] } | undefined)[]

/**
 * Returns the chosen days in order. A requirement for more days than its range has gets all of them.
 * @throws RangeError if ranges partly overlap
 */
export function fewestDays(requirements: readonly DayRequirement[], days: readonly DayCost[]): string[] {
  const root = buildRangeTree(requirements)
  const maxDays = requirements.reduce((sum, { times }) => sum + times, 0)
  const choices = choicesIn(root, days, maxDays)
  const fewest = choices.find((choice) => choice !== undefined)
  return (fewest?.days ?? []).toSorted()
}

/** Builds the tree of nested ranges, under a root that covers all dates. */
function buildRangeTree(requirements: readonly DayRequirement[]): RangeNode {
  const root: RangeNode = { from: '', until: '~', times: 0, inside: [] }
  const longestFirst = requirements.toSorted((a, b) => (a.from === b.from ? (a.until < b.until ? 1 : -1) : a.from < b.from ? -1 : 1))
  for (const requirement of longestFirst) insertRange(root, requirement)
  return root
}

function insertRange(range: RangeNode, requirement: DayRequirement): void {
  if (range.from === requirement.from && range.until === requirement.until) {
    range.times = Math.max(range.times, requirement.times)
    return
  }
  const last = range.inside.at(-1)
  if (last === undefined || last.until < requirement.from) range.inside.push({ ...requirement, inside: [] })
  else if (last.until >= requirement.until) insertRange(last, requirement)
  else throw new RangeError(`date ranges partly overlap: ${last.from}–${last.until} and ${requirement.from}–${requirement.until}`)
}

function choicesIn({ from, until, times, inside }: RangeNode, days: readonly DayCost[], maxDays: number): Choices {
  const within = days.filter(({ day }) => day >= from && day <= until)
  const own = within.filter(({ day }) => !inside.some((range) => day >= range.from && day <= range.until))
  const together = inside.reduce<Choices>(
    (sofar, range) => combineChoices(sofar, choicesIn(range, within, maxDays), maxDays),
    cheapestChoices(own, maxDays),
  )
  const least = Math.min(times, within.length)
  return together.map((choice, n) => (n < least ? undefined : choice))
}

/** Returns the cheapest 0, 1, 2 … of these days. On equal cost, the earlier day wins. */
function cheapestChoices(days: readonly DayCost[], maxDays: number): Choices {
  const inOrder = days.toSorted((a, b) => a.cost - b.cost || (a.day < b.day ? -1 : 1)).slice(0, maxDays)
  const choices: Choices = [{ cost: 0, days: [] }]
  let sofar: { cost: number; days: string[] } = { cost: 0, days: [] }
  for (const { day, cost } of inOrder) {
    sofar = { cost: sofar.cost + cost, days: [...sofar.days, day] }
    choices.push(sofar)
  }
  return choices
}

/** Combines the cheapest choices of two disjoint ranges. */
function combineChoices(left: Choices, right: Choices, maxDays: number): Choices {
  const joined: Choices = Array.from({ length: Math.min(maxDays, left.length + right.length - 2) + 1 }, () => undefined)
  left.forEach((a, i) => {
    right.forEach((b, j) => {
      if (a === undefined || b === undefined || i + j > maxDays) return
      const cost = a.cost + b.cost
      const known = joined[i + j]
      if (known === undefined || cost < known.cost) joined[i + j] = { cost, days: [...a.days, ...b.days] }
    })
  })
  return joined
}
