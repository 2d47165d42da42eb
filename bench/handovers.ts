/**
 * Simulates report hand-overs with the real routing rules and state machine. Only the people are simulated. They may know the true owner,
 * which the routing never sees.
 */
import { SeededRandom } from '#rules'
import { after, type Answers, type Life, machineStep, refusalOf, stateOf, waitsFor } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { categories, isBarred, route, type Unit, units, usualBook } from '#procedures/reports'
import { number, table } from './table.ts'

/** Probabilities in per cent. The first two come from the requirements; the others are guesses made before the first run. */
const assumed = {
  wrongCategory: 30,
  wrongPlace: 5,
  /** The routing rules name the wrong owner, even for the correct category and land ownership. */
  bookErrs: 10,
  /** The centre corrects a wrong category, land ownership or place before the first assignment. */
  centreCorrects: 50,
  /** A unit that returns a report names the true owner. Otherwise it names a random other unit. */
  unitKnows: 70,
  ownerDenies: 0,
  committeeKnows: 95,
}

const varied: [name: string, Partial<typeof assumed>][] = [
  ['as assumed', {}],
  ['the centre corrects 80 %', { centreCorrects: 80 }],
  ['the centre corrects nothing', { centreCorrects: 0 }],
  ['units know the owner in 90 %', { unitKnows: 90 }],
  ['units know the owner in 60 %', { unitKnows: 60 }],
  ['units know the owner in 50 %', { unitKnows: 50 }],
  ['units guess', { unitKnows: 0 }],
  ['routing rules are wrong in 25 %', { bookErrs: 25 }],
  ['owners return 10 % of their own', { ownerDenies: 10 }],
  ['the centre corrects nothing, and units guess', { centreCorrects: 0, unitKnows: 0 }],
]

const inShares = (shares: Record<string, number>) => Object.entries(shares).flatMap(([name, n]) => Array<string>(n).fill(name))
/** `presumed` is the land ownership that the server fills in by default. */
const town = { area: '532301102006', presumed: 'PUBLIC', grounds: inShares({ PUBLIC: 65, ESTATE: 25, HIGHWAY: 5, RIVER: 5 }) }
const village = { area: '532301102201', presumed: 'COLLECTIVE', grounds: inShares({ COLLECTIVE: 70, PUBLIC: 10, HIGHWAY: 12, RIVER: 8 }) }
const [percentInTowns, percentAbroad] = [70, 20]
const codes = categories.map(({ code }) => code)
const on = '2026-03-02'
const opened: Life = {
  at: '532301',
  answers: { unit: 'somebody', committee: 'somebody' },
  entries: [{ step: 'open', side: 'reporter', who: '', on, state: 'NEW' }],
}

/** Simulates one report until it is fixed. Sets `final` and `contested` as server/modules/public-services/reports/steps.ts does. */
function live(dice: SeededRandom, odds: typeof assumed) {
  const defined = findProcedure('report')
  if (defined === undefined) throw new Error('no procedure for reports')
  const chance = (percent: number) => dice.permille(percent * 10)
  const staysWrong = (percent: number) => chance(percent) && !chance(odds.centreCorrects)
  const { area, presumed, grounds } = chance(percentInTowns) ? town : village
  const truth = { area, category: dice.of(codes), ownership: dice.of(grounds) }
  const category = staysWrong(odds.wrongCategory) ? dice.of(codes.filter((code) => code !== truth.category)) : truth.category
  const told = { area, category, ownership: chance(odds.centreCorrects) ? truth.ownership : presumed }
  const allowed = (Object.keys(units) as Unit[]).filter((unit) => [truth, told].every((it) => !isBarred(usualBook, it.category, unit)))
  const anyBut = (one: unknown) => dice.of(allowed.filter((unit) => unit !== one))
  const owner = chance(odds.bookErrs) ? anyBut(route(usualBook, truth)) : route(usualBook, truth)
  let isMisplaced = staysWrong(odds.wrongPlace)
  let [life, handovers, wasJoint] = [opened, -1, false]
  const returnedBy = new Set<unknown>()

  const may = (step: string, side: string) => refusalOf(defined, life, { step, side, who: '', on }) === undefined
  const take = (step: string, side: string, answers: Answers = {}): void => {
    if (!may(step, side)) throw new Error(`${step} is refused at ${stateOf(life)}`)
    life = after(defined, life, { step, side, who: '', on }, answers)
    const next = stateOf(life) === 'RETURNED' && machineStep(defined, life, on)
    if (next) take(next, 'machine')
  }

  // Each iteration hands the report to another holder. The centre and the committee count as holders too.
  for (; ; handovers += 1) {
    const [side] = waitsFor(defined, life).keys()
    const unit = life.answers['to']
    if (side === 'centre' && isMisplaced && handovers > 0) {
      isMisplaced = false
      take('relocate', side, { abroad: chance(percentAbroad) })
      if (stateOf(life) === 'ELSEWHERE') {
        life = opened
        returnedBy.clear()
        continue
      }
    }
    if (side === 'centre') take('dispatch', side, { to: route(usualBook, told), final: false })
    else if (side === 'committee') {
      wasJoint = true
      take('assign', side, { to: chance(odds.committeeKnows) ? owner : anyBut(owner), final: true })
    } else if ((unit !== owner || chance(odds.ownerDenies)) && may('notOurs', 'unit')) {
      const to = unit !== owner && chance(odds.unitKnows) ? owner : anyBut(unit)
      take('notOurs', 'unit', { to, contested: returnedBy.has(to) })
      returnedBy.add(unit)
    } else if (!isMisplaced) {
      take('fix', 'unit')
      return { handovers, wasJoint, byOwner: unit === owner }
    } else if (may('doubt', 'unit')) take('doubt', 'unit')
    else take('recall', 'centre')
  }
}

/**
 * @param count reports in the default scenario; every other scenario uses a tenth
 * @returns Markdown
 */
export function simulateHandovers(count: number): string {
  const rows = varied.map(([name, other], n) => {
    const [dice, odds] = [new SeededRandom('hand-overs'), { ...assumed, ...other }]
    const lives = Array.from({ length: n === 0 ? count : count / 10 }, () => live(dice, odds))
    const share = (is: (one: (typeof lives)[number]) => boolean) => `${((100 * lives.filter(is).length) / lives.length).toFixed(1)} %`
    return [
      name,
      number(lives.length),
      ...[0, 1, 2].map((most) => share(({ handovers }) => handovers <= most)),
      number(lives.reduce((most, { handovers }) => Math.max(most, handovers), 0)),
      share(({ wasJoint }) => wasJoint),
      share(({ byOwner }) => byOwner),
    ]
  })
  return table(['hand-overs', 'reports', 'none', '≤ 1', '≤ 2', 'most', 'joint assignment', 'fixed by the owner'], rows)
}
