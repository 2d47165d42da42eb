/**
 * Calculates the total and band of an assessment 考核 from measured values and experts' marks. Points, weights and marks are integers in
 * hundredths: 87.5 is 8750. Each line is rounded half up before the lines are added, so that a unit can check the total by hand.
 * Source: ASSESS-DROP, ASSESS-PANEL, ASSESS-GRADE; docs/adr/0041-assessment.md.
 */
import { count, type LocalizedText, type RuleContext } from '../rule.ts'

/** A hundred points, in hundredths. */
export const fullMarks = 10_000

/** 好 · 较好 · 一般 · 差, the best first. */
export const bandNames = ['GOOD', 'FAIRLY_GOOD', 'AVERAGE', 'POOR'] as const
export type Band = (typeof bandNames)[number]

/** The fields of an indicator that scoring needs. */
export interface Weighed {
  code: string
  /**
   * - `GROUP`: only a heading for other indicators.
   * - `RECORDS`: a share of its weight, computed from records.
   * - `RUBRIC`: marked by the panel. The weights of `RECORDS` and `RUBRIC` add up to 100.
   * - `DEDUCTION`, `BONUS`: applied afterwards, each up to its weight.
   * - `VETO`: caps the band at `atMost`.
   */
  kind: 'GROUP' | 'RECORDS' | 'RUBRIC' | 'DEDUCTION' | 'BONUS' | 'VETO'
  weight: number
  /** The best band possible under a veto. Default: `POOR`. */
  atMost?: Band | undefined
}

export interface Scale {
  indicators: readonly Weighed[]
  /** The minimum total for each band except the lowest. */
  bands: Readonly<Record<Exclude<Band, 'POOR'>, number>>
  /** Limits for the sum of all deductions and the sum of all bonuses. */
  caps: { deductions: number; bonus: number }
}

/**
 * A unit's measured values by indicator code. `RECORDS`: the share achieved, 0 to 10000. `DEDUCTION` and `BONUS`: points. `VETO`: 1 if
 * triggered. Null or missing means not applicable, for example when nothing was required and the formula divides by zero.
 */
export type Measured = Readonly<Record<string, number | null>>

/** One expert's marks by `RUBRIC` indicator, 0 to 10000. */
export type Marks = Readonly<Record<string, number>>

export interface Line {
  code: string
  /** Negative for a deduction. Null if the indicator does not apply or has no marks. */
  points: number | null
  sentence: LocalizedText
}

export interface Reckoning {
  lines: Line[]
  /** Total weight and points of the applicable lines. If the weight is below 100, the points are rescaled to 100. */
  counted: { weight: number; points: number }
  base: number | null
  deductions: number
  bonus: number
  /** 0 to 10000; null if no indicator applies. */
  total: number | null
  /** Codes of the triggered vetoes. */
  vetoes: string[]
  band: Band | null
  /** Whether the result is complete. While too few experts have scored, the total covers only the records and is provisional. */
  isWhole: boolean
  sentence: LocalizedText
}

/** 8750 → 87.5. */
export const formatPoints = (hundredths: number): string => String(hundredths / 100)

/** Divides non-negative integers, rounding half up. */
const halfUp = (a: number, b: number): number => Math.floor((2 * a + b) / (2 * b))
const sum = (numbers: readonly number[]): number => numbers.reduce((all, each) => all + each, 0)
const within = (value: number, most: number): number => Math.min(Math.max(value, 0), most)

/** Returns the minimum number of experts' scores for a result. Source: ASSESS-PANEL. */
export const leastScores = (when: RuleContext): number => count('ASSESS-PANEL', 'min', when)

/**
 * Averages a panel's marks for one indicator, rounding half up. With five or more marks, drops the highest and the lowest.
 * @param marks must not be empty
 */
export function panelMean(marks: readonly number[], when: RuleContext): { mean: number; isTrimmed: boolean; sentence: LocalizedText } {
  const ordered = marks.toSorted((a, b) => a - b)
  const [low, high] = [count('ASSESS-DROP', 'dropLow', when), count('ASSESS-DROP', 'dropHigh', when)]
  const isTrimmed = marks.length >= count('ASSESS-DROP', 'minPanel', when) && marks.length > low + high
  const kept = isTrimmed ? ordered.slice(low, marks.length - high) : ordered
  const mean = halfUp(sum(kept), kept.length)
  const signs = `(${kept.map(formatPoints).join('＋')})÷${kept.length}＝${formatPoints(mean)}`
  return {
    mean,
    isTrimmed,
    sentence: isTrimmed
      ? {
          zh: `${marks.length}位专家，去掉最高分和最低分，${signs}`,
          en: `${marks.length} experts, without the highest and the lowest: ${signs}`,
        }
      : { zh: `${marks.length}位专家，${signs}`, en: `${marks.length} experts: ${signs}` },
  }
}

/**
 * Returns whether a mark is more than 2σ from the other experts' mean. The mark is left out of the mean and σ; otherwise no mark in a panel
 * of five could be an outlier. A minimum distance also applies, for panels where the others agree closely. Source: ASSESS-PANEL.
 */
export function standsOut(mark: number, others: readonly number[], when: RuleContext): boolean {
  const n = others.length
  if (n < 2) return false
  // Multiply both sides by n to stay in integers.
  const away = Math.abs(n * mark - sum(others))
  if (away < n * count('ASSESS-PANEL', 'apart', when) * 100) return false
  const squares = n * sum(others.map((each) => each * each)) - sum(others) ** 2
  return away ** 2 * (n - 1) > count('ASSESS-PANEL', 'sigmas', when) ** 2 * n * squares
}

/** Returns whether a mark is zero or full. Such a mark requires a reason. */
export const isExtreme = (mark: number): boolean => mark === 0 || mark === fullMarks

/** Returns the band for a total, before vetoes. */
export const bandOf = (total: number, { bands }: Pick<Scale, 'bands'>): Band =>
  bandNames.find((band) => band === 'POOR' || total >= bands[band]) ?? 'POOR'

const doesNotApply = { zh: '不适用，不计入', en: 'Does not apply, and is left out' }
const notMarked = { zh: '待专家评分', en: 'To be marked by the panel' }
const none = { zh: '没有', en: 'None' }

function lineOf({ code, kind, weight }: Weighed, found: number | null, marks: readonly number[], when: RuleContext): Line {
  if (kind === 'VETO') return { code, points: 0, sentence: found ? { zh: '一票否决', en: 'The veto holds' } : none }
  if (kind === 'DEDUCTION' || kind === 'BONUS') {
    const points = within(found ?? 0, weight)
    if (points === 0) return { code, points, sentence: none }
    const [zh, en] = kind === 'BONUS' ? ['加', 'Plus'] : ['扣', 'Less']
    const [asked, given] = [formatPoints(found ?? 0), formatPoints(points)]
    return {
      code,
      points: kind === 'BONUS' ? points : -points,
      sentence:
        asked === given
          ? { zh: `${zh}${given}分`, en: `${en} ${given}` }
          : { zh: `应${zh}${asked}分，本项最多${zh}${given}分`, en: `${en} ${asked}, of which at most ${given} count` },
    }
  }
  if (kind === 'RUBRIC' ? marks.length === 0 : found === null)
    return { code, points: null, sentence: kind === 'RUBRIC' ? notMarked : doesNotApply }
  const panel = kind === 'RUBRIC' ? panelMean(marks, when) : undefined
  const share = panel?.mean ?? within(found ?? 0, fullMarks)
  const points = halfUp(weight * share, fullMarks)
  const signs = `${formatPoints(weight)}×${formatPoints(share)}%＝${formatPoints(points)}`
  return {
    code,
    points,
    sentence: panel ? { zh: `${panel.sentence.zh}；${signs}`, en: `${panel.sentence.en}; ${signs}` } : { zh: signs, en: signs },
  }
}

/**
 * Calculates a unit's lines, total and band.
 * @param scores the latest marks of each counted expert; empty for a simulation or a mid-year estimate
 */
export function reckon(scale: Scale, measured: Measured, scores: readonly Marks[], when: RuleContext): Reckoning {
  const isEnough = scores.length >= leastScores(when)
  const weighed = scale.indicators.filter(({ kind }) => kind !== 'GROUP')
  const marksOf = (code: string) => (isEnough ? scores.flatMap((marks) => (Object.hasOwn(marks, code) ? [marks[code] ?? 0] : [])) : [])
  const foundOf = (code: string) => (Object.hasOwn(measured, code) ? (measured[code] ?? null) : null)
  const all = weighed.map((each) => ({ ...each, line: lineOf(each, foundOf(each.code), marksOf(each.code), when) }))
  const of = (...kinds: Weighed['kind'][]) => all.filter(({ kind, line }) => kinds.includes(kind) && line.points !== null)
  const pointsOf = (...kinds: Weighed['kind'][]) => Math.abs(sum(of(...kinds).map(({ line }) => line.points ?? 0)))
  const counted = { weight: sum(of('RECORDS', 'RUBRIC').map(({ weight }) => weight)), points: pointsOf('RECORDS', 'RUBRIC') }
  const [deductions, bonus] = [Math.min(pointsOf('DEDUCTION'), scale.caps.deductions), Math.min(pointsOf('BONUS'), scale.caps.bonus)]
  const vetoes = all.filter(({ kind, code }) => kind === 'VETO' && Boolean(foundOf(code)))
  const parts = { lines: all.map(({ line }) => line), counted, deductions, bonus, vetoes: vetoes.map(({ code }) => code) }
  if (counted.weight === 0) {
    const sentence = { zh: '没有可以计分的指标。', en: 'No indicator can be counted.' }
    return { ...parts, base: null, total: null, band: null, isWhole: false, sentence }
  }
  const base = halfUp(counted.points * fullMarks, counted.weight)
  const total = within(base - deductions + bonus, fullMarks)
  const worst = Math.max(...[bandOf(total, scale), ...vetoes.map(({ atMost }) => atMost ?? 'POOR')].map((band) => bandNames.indexOf(band)))
  const isWhole = all.every(({ kind, code }) => kind !== 'RUBRIC' || marksOf(code).length >= leastScores(when))
  const sentence = inWords(parts, base, total, { deductions: pointsOf('DEDUCTION'), bonus: pointsOf('BONUS') })
  return { ...parts, base, total, band: bandNames[worst] ?? 'POOR', isWhole, sentence }
}

/** @param uncapped the sums of deductions and bonuses before the caps */
function inWords(
  { counted, deductions, bonus, vetoes }: Pick<Reckoning, 'counted' | 'deductions' | 'bonus' | 'vetoes'>,
  base: number,
  total: number,
  uncapped: Scale['caps'],
) {
  const [weight, points] = [formatPoints(counted.weight), formatPoints(counted.points)]
  const brought = `${points}÷${weight}×100＝${formatPoints(base)}`
  const said: [zh: string, en: string][] = [
    counted.weight === fullMarks
      ? [`各项得分合计${points}分`, `The indicators add up to ${points}`]
      : [
          `计入的指标共${weight}分，得${points}分，折合${brought}分`,
          `The indicators that count weigh ${weight} and give ${points}: ${brought}`,
        ],
  ]
  for (const [zh, en, asked, given] of [
    ['扣', 'less', formatPoints(uncapped.deductions), formatPoints(deductions)],
    ['加', 'plus', formatPoints(uncapped.bonus), formatPoints(bonus)],
  ]) {
    if (asked !== given) said.push([`${zh}分合计${asked}分，最多${zh}${given}分`, `${en} ${asked}, of which at most ${given} count`])
    else if (given !== '0') said.push([`${zh}${given}分`, `${en} ${given}`])
  }
  if (total !== base - deductions + bonus) said.push(['总分在0到100分之间', 'a total lies between 0 and 100'])
  if (deductions + bonus > 0) said.push([`总分${formatPoints(total)}分`, `${formatPoints(total)} in all`])
  if (vetoes.length > 0) said.push(['有一票否决事项，等次受限', 'a veto limits the band'])
  return { zh: `${said.map(([zh]) => zh).join('，')}。`, en: `${said.map(([, en]) => en).join(', ')}.` }
}
