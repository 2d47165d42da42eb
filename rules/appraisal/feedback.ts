/** What a unit is told 反馈: its result line by line, what it does well, what it is to put right, and what has changed since it was last told. */
import type { LocalizedText, RuleContext } from '../rule.ts'
import { type Band, fullMarks, formatPoints, type Marks, type Measured, panelMean, reckon, type Scale, type Weighed } from './scoring.ts'

interface Named extends Weighed {
  name: string
  parent: string | null
  formula?: string | undefined
  rubric?: readonly { from: number; words: string }[] | undefined
}

interface Scheme extends Scale {
  indicators: readonly Named[]
}

/** What people found for an indicator, in place of what records or panel gave. */
export interface Finding {
  code: string
  /** As in `Measured`; for a `RUBRIC` a share. */
  value: number
  reason: string
  byAppeal: boolean
}

export interface ToldLine {
  code: string
  /** Of the heading it stands under. */
  heading: string | null
  name: string
  kind: Weighed['kind']
  weight: number
  points: number | null
  sentence: LocalizedText
  /** The words of the rubric for this mark, and for the next above it. */
  reached: string | null
  next: string | null
  /** Of a finding. */
  reason: string | null
  byAppeal: boolean
  /** A formula gives it, so the records can show when it is put right. */
  fromRecords: boolean
  /** It could have been better for the unit. */
  isShort: boolean
  /** It is to be put right. */
  toMend: boolean
}

const isShare = (kind: Weighed['kind']) => kind === 'RECORDS' || kind === 'RUBRIC'

/** Can a line be no better, by what is found for it? Null where the indicator does not apply. */
export const isMet = (kind: Weighed['kind'], found: number | null): boolean | null =>
  found === null ? null : isShare(kind) ? found >= fullMarks : found <= 0

/** What must be found for a line to give so many points; of a deduction, to take so many. */
export const valueFor = ({ kind, weight }: Pick<Weighed, 'kind' | 'weight'>, points: number): number =>
  isShare(kind) ? Math.round((points * fullMarks) / weight) : points

/** Single marks are not told: where three experts agree, each one's would be known. */
function ofPanel({ weight }: Named, marks: readonly number[], mean: number, points: number, isTrimmed: boolean): LocalizedText {
  const signs = `${formatPoints(weight)}×${formatPoints(mean)}%＝${formatPoints(points)}`
  const [zh, en] = isTrimmed ? ['去掉最高分和最低分，', ', without the highest and the lowest,'] : ['', '']
  return {
    zh: `${marks.length}位专家，${zh}平均${formatPoints(mean)}分；${signs}`,
    en: `The mean of ${marks.length} experts${en} is ${formatPoints(mean)}; ${signs}`,
  }
}

/**
 * A unit's result as it reads it. It is proposed to put right what the records show to be lacking, what was deducted or vetoed, and what the panel marked
 * below the best band: no panel gives full marks for everything.
 * @param findings the oldest first; the last for an indicator holds
 * @returns null while too few experts have scored, or nothing can be counted
 */
export function explain(scheme: Scheme, measured: Measured, findings: readonly Finding[], scores: readonly Marks[], when: RuleContext) {
  const found = new Map(findings.map((finding) => [finding.code, finding]))
  const indicators = scheme.indicators.map((each) =>
    each.kind === 'RUBRIC' && found.has(each.code) ? { ...each, kind: 'RECORDS' as const } : each,
  )
  const values = { ...measured, ...Object.fromEntries(findings.map(({ code, value }) => [code, value])) }
  const { lines: reckoned, total, band, vetoes, isWhole, sentence } = reckon({ ...scheme, indicators }, values, scores, when)
  if (!isWhole || total === null || band === null) return null
  const lines = scheme.indicators.flatMap((indicator): ToldLine[] => {
    const { code, parent, name, kind, weight, formula, rubric = [] } = indicator
    const [line, finding] = [reckoned.find((each) => each.code === code), found.get(code)]
    if (line === undefined) return []
    const { points } = line
    const marks = kind === 'RUBRIC' && finding === undefined ? scores.flatMap((each) => each[code] ?? []) : []
    const panel = marks.length === 0 ? undefined : panelMean(marks, when)
    const mark = panel?.mean ?? finding?.value ?? 0
    const steps = rubric.toSorted((a, b) => a.from - b.from)
    const isShort = kind === 'VETO' ? vetoes.includes(code) : points !== null && points < (kind === 'DEDUCTION' ? 0 : weight)
    return [
      {
        code,
        heading: scheme.indicators.find((each) => each.code === parent)?.name ?? null,
        name,
        kind,
        weight,
        points,
        sentence: panel === undefined ? line.sentence : ofPanel(indicator, marks, mark, points ?? 0, panel.isTrimmed),
        reached: steps.findLast(({ from }) => from <= mark)?.words ?? null,
        next: steps.find(({ from }) => from > mark)?.words ?? null,
        reason: finding?.reason ?? null,
        byAppeal: finding?.byAppeal ?? false,
        fromRecords: formula !== undefined,
        isShort,
        toMend: isShort && kind !== 'BONUS' && (kind !== 'RUBRIC' || mark < scheme.bands.GOOD),
      },
    ]
  })
  return { lines, total, band, sentence }
}

/** What the office need not type. Paper is Chinese. */
export function proposedWords(lines: readonly ToldLine[]): { strengths: string; help: string } {
  const good = lines.filter(({ kind, points, isShort, toMend }) => (points ?? 0) > 0 && (kind === 'RECORDS' ? !isShort : !toMend))
  const named = (some: readonly ToldLine[]) => some.map(({ name }) => name).join('、')
  const adviceFor = ({ next, fromRecords }: ToldLine) =>
    fromRecords ? '差在哪几条记录，平台上看得到；今后按期办、及时记' : next === null ? '查清原因，改正到位' : `争取做到“${next}”`
  const alike = Map.groupBy(
    lines.filter(({ toMend }) => toMend),
    adviceFor,
  )
  const help = [...alike].map(([advice, some]) => `${named(some)}：${advice}。`).join('\n')
  return { strengths: good.length === 0 ? '' : `${named(good)}做得好。`, help }
}

interface Version {
  lines: readonly ToldLine[]
  total: number
  band: Band
}

/** What differs between two versions of a result, a sentence each. @param bandWords what each band is called */
export function differences(before: Version, now: Version, bandWords: Readonly<Record<Band, LocalizedText>>): LocalizedText[] {
  const shown = ({ kind, points, isShort }: ToldLine): LocalizedText => {
    if (kind === 'VETO') return isShort ? { zh: '一票否决', en: 'the veto holds' } : { zh: '不否决', en: 'no veto' }
    return points === null ? { zh: '不适用', en: 'does not apply' } : { zh: `${formatPoints(points)}分`, en: formatPoints(points) }
  }
  const totalOf = ({ total }: Version) => ({ zh: `${formatPoints(total)}分`, en: formatPoints(total) })
  const pairs: [what: LocalizedText, was: LocalizedText, is: LocalizedText][] = [
    ...now.lines.map((line, n): [LocalizedText, LocalizedText, LocalizedText] => [
      { zh: line.name, en: line.name },
      shown(before.lines[n] ?? line),
      shown(line),
    ]),
    [{ zh: '总分', en: 'The total' }, totalOf(before), totalOf(now)],
    [{ zh: '等次', en: 'The band' }, bandWords[before.band], bandWords[now.band]],
  ]
  const changed = pairs.filter(([, was, is]) => was.zh !== is.zh)
  if (changed.length === 0) return [{ zh: '各项得分和等次都没有变。', en: 'No line has changed, nor has the band.' }]
  return changed.map(([what, was, is]) => ({ zh: `${what.zh}：${was.zh} → ${is.zh}`, en: `${what.en}: ${was.en} → ${is.en}` }))
}
