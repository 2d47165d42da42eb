/**
 * Finds the fewest days that meet all requirements, and among those the cheapest. A requirement needs a number of distinct days in a date
 * range. Months, quarters and years are nested and never partly overlap, so dynamic programming gives an exact result: each range combines
 * the cheapest choices of 0, 1, 2 … days from the ranges inside it.
 */

export interface Want {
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

interface Stretch {
  from: string
  until: string
  times: number
  inside: Stretch[]
}

/** The cheapest choice for each number of days (the index); `undefined` if that number is not feasible. */
type Choices = ({ cost: number; days: string[] } | undefined)[]

/**
 * Returns the chosen days in order. A requirement for more days than its range has gets all of them.
 * @throws RangeError if ranges partly overlap
 */
export function fewestDays(wants: readonly Want[], days: readonly DayCost[]): string[] {
  const whole = nest(wants)
  const most = wants.reduce((sum, { times }) => sum + times, 0)
  const choices = choicesIn(whole, days, most)
  const fewest = choices.find((choice) => choice !== undefined)
  return (fewest?.days ?? []).toSorted()
}

/** Builds the tree of nested ranges, under a root that covers all dates. */
function nest(wants: readonly Want[]): Stretch {
  const whole: Stretch = { from: '', until: '~', times: 0, inside: [] }
  const longestFirst = wants.toSorted((a, b) => (a.from === b.from ? (a.until < b.until ? 1 : -1) : a.from < b.from ? -1 : 1))
  for (const want of longestFirst) place(whole, want)
  return whole
}

function place(stretch: Stretch, want: Want): void {
  if (stretch.from === want.from && stretch.until === want.until) {
    stretch.times = Math.max(stretch.times, want.times)
    return
  }
  const last = stretch.inside.at(-1)
  if (last === undefined || last.until < want.from) stretch.inside.push({ ...want, inside: [] })
  else if (last.until >= want.until) place(last, want)
  else throw new RangeError(`date ranges partly overlap: ${last.from}–${last.until} and ${want.from}–${want.until}`)
}

function choicesIn({ from, until, times, inside }: Stretch, days: readonly DayCost[], most: number): Choices {
  const within = days.filter(({ day }) => day >= from && day <= until)
  const own = within.filter(({ day }) => !inside.some((stretch) => day >= stretch.from && day <= stretch.until))
  const together = inside.reduce<Choices>((sofar, stretch) => join(sofar, choicesIn(stretch, within, most), most), cheapest(own, most))
  const least = Math.min(times, within.length)
  return together.map((choice, n) => (n < least ? undefined : choice))
}

/** Returns the cheapest 0, 1, 2 … of these days. On equal cost, the earlier day wins. */
function cheapest(days: readonly DayCost[], most: number): Choices {
  const inOrder = days.toSorted((a, b) => a.cost - b.cost || (a.day < b.day ? -1 : 1)).slice(0, most)
  const choices: Choices = [{ cost: 0, days: [] }]
  let sofar: { cost: number; days: string[] } = { cost: 0, days: [] }
  for (const { day, cost } of inOrder) {
    sofar = { cost: sofar.cost + cost, days: [...sofar.days, day] }
    choices.push(sofar)
  }
  return choices
}

/** Combines the cheapest choices of two disjoint ranges. */
function join(left: Choices, right: Choices, most: number): Choices {
  const joined: Choices = Array.from({ length: Math.min(most, left.length + right.length - 2) + 1 }, () => undefined)
  left.forEach((a, i) => {
    right.forEach((b, j) => {
      if (a === undefined || b === undefined || i + j > most) return
      const cost = a.cost + b.cost
      const known = joined[i + j]
      if (known === undefined || cost < known.cost) joined[i + j] = { cost, days: [...a.days, ...b.days] }
    })
  })
  return joined
}
