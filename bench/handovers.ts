/**
 * Simulates report hand-overs with the real routing rules and state machine. Only the people are simulated. They may know the true owner,
 * which the routing never sees.
 */
import { SeededRandom } from '#rules'
import { after, type Answers, type CaseHistory, findDueMachineStep, validateStep, getCaseState, getAwaitedSides } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import {
  categories,
  isOnNegativeList,
  suggestHandlingUnit,
  type HandlingUnit,
  handlingUnits,
  defaultRoutingRules,
} from '#procedures/reports'
import { formatNumber, formatTable } from './table.ts'

/** Probabilities in per cent. The first two come from the requirements; the others are guesses made before the first run. */
const defaultOdds = {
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

const scenarios: [name: string, Partial<typeof defaultOdds>][] = [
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

const weightedList = (shares: Record<string, number>) => Object.entries(shares).flatMap(([name, n]) => Array<string>(n).fill(name))
/** `presumed` is the land ownership that the server fills in by default. */
const town = { area: '532301102006', presumed: 'PUBLIC', grounds: weightedList({ PUBLIC: 65, ESTATE: 25, HIGHWAY: 5, RIVER: 5 }) }
const village = {
  area: '532301102201',
  presumed: 'COLLECTIVE',
  grounds: weightedList({ COLLECTIVE: 70, PUBLIC: 10, HIGHWAY: 12, RIVER: 8 }),
}
const [percentInTowns, percentInOtherCounty] = [70, 20]
const codes = categories.map(({ code }) => code)
const on = '2026-03-02'
const newReport: CaseHistory = {
  at: '532301',
  answers: { unit: 'somebody', committee: 'somebody' },
  entries: [{ step: 'open', side: 'reporter', who: '', on, state: 'NEW' }],
}

/** Simulates one report until it is fixed. Sets `final` and `contested` as server/modules/public-services/reports/steps.ts does. */
function simulateReport(random: SeededRandom, odds: typeof defaultOdds) {
  const procedure = findProcedure('report')
  if (procedure === undefined) throw new Error('no procedure for reports')
  const chance = (percent: number) => random.permille(percent * 10)
  const staysWrong = (percent: number) => chance(percent) && !chance(odds.centreCorrects)
  const { area, presumed, grounds } = chance(percentInTowns) ? town : village
  const truth = { area, category: random.of(codes), ownership: random.of(grounds) }
  const category = staysWrong(odds.wrongCategory) ? random.of(codes.filter((code) => code !== truth.category)) : truth.category
  const reported = { area, category, ownership: chance(odds.centreCorrects) ? truth.ownership : presumed }
  const allowed = (Object.keys(handlingUnits) as HandlingUnit[]).filter((unit) =>
    [truth, reported].every((it) => !isOnNegativeList(defaultRoutingRules, it.category, unit)),
  )
  const anyBut = (one: unknown) => random.of(allowed.filter((unit) => unit !== one))
  const owner = chance(odds.bookErrs)
    ? anyBut(suggestHandlingUnit(defaultRoutingRules, truth))
    : suggestHandlingUnit(defaultRoutingRules, truth)
  let isMisplaced = staysWrong(odds.wrongPlace)
  let [history, handovers, wasJoint] = [newReport, -1, false]
  const returnedBy = new Set<unknown>()

  const canTake = (step: string, side: string) => validateStep(procedure, history, { step, side, who: '', on }) === undefined
  const takeStep = (step: string, side: string, answers: Answers = {}): void => {
    if (!canTake(step, side)) throw new Error(`${step} is refused at ${getCaseState(history)}`)
    history = after(procedure, history, { step, side, who: '', on }, answers)
    const next = getCaseState(history) === 'RETURNED' && findDueMachineStep(procedure, history, on)
    if (next) takeStep(next, 'machine')
  }

  // Each iteration hands the report to another holder. The centre and the committee count as holders too.
  for (; ; handovers += 1) {
    const [side] = getAwaitedSides(procedure, history).keys()
    const unit = history.answers['to']
    if (side === 'centre' && isMisplaced && handovers > 0) {
      isMisplaced = false
      takeStep('relocate', side, { abroad: chance(percentInOtherCounty) })
      if (getCaseState(history) === 'ELSEWHERE') {
        history = newReport
        returnedBy.clear()
        continue
      }
    }
    if (side === 'centre') takeStep('dispatch', side, { to: suggestHandlingUnit(defaultRoutingRules, reported), final: false })
    else if (side === 'committee') {
      wasJoint = true
      takeStep('assign', side, { to: chance(odds.committeeKnows) ? owner : anyBut(owner), final: true })
    } else if ((unit !== owner || chance(odds.ownerDenies)) && canTake('notOurs', 'unit')) {
      const to = unit !== owner && chance(odds.unitKnows) ? owner : anyBut(unit)
      takeStep('notOurs', 'unit', { to, contested: returnedBy.has(to) })
      returnedBy.add(unit)
    } else if (!isMisplaced) {
      takeStep('fix', 'unit')
      return { handovers, wasJoint, byOwner: unit === owner }
    } else if (canTake('doubt', 'unit')) takeStep('doubt', 'unit')
    else takeStep('recall', 'centre')
  }
}

/**
 * @param count reports in the default scenario; every other scenario uses a tenth
 * @returns Markdown
 */
export function simulateHandovers(count: number): string {
  const rows = scenarios.map(([name, other], n) => {
    const [random, odds] = [new SeededRandom('hand-overs'), { ...defaultOdds, ...other }]
    const results = Array.from({ length: n === 0 ? count : count / 10 }, () => simulateReport(random, odds))
    const share = (is: (one: (typeof results)[number]) => boolean) => `${((100 * results.filter(is).length) / results.length).toFixed(1)} %`
    return [
      name,
      formatNumber(results.length),
      ...[0, 1, 2].map((most) => share(({ handovers }) => handovers <= most)),
      formatNumber(results.reduce((most, { handovers }) => Math.max(most, handovers), 0)),
      share(({ wasJoint }) => wasJoint),
      share(({ byOwner }) => byOwner),
    ]
  })
  return formatTable(['hand-overs', 'reports', 'none', '≤ 1', '≤ 2', 'most', 'joint assignment', 'fixed by the owner'], rows)
}
