/** Finds the faults that block a scheme's publication, and describes the differences between two versions. */
import { isDeepStrictEqual } from 'node:util'
import type { z } from 'zod'
import type { Indicator as Declared, Scheme as Whole } from '#contract/appraisal/assessments'
import { factsIn } from '#contract/appraisal/facts'
import type { SchemeFault, Simulation } from '#contract/appraisal/schemes'
import { fullMarks, formatPoints, type LocalizedText } from '#rules'
import { findUnnegatedMatch, indicatorTexts } from './burden.ts'
import { FormulaError } from './formula.ts'
import { compileIndicatorFormula } from '../measure.ts'

type Scheme = z.output<typeof Whole>
type Indicator = z.output<typeof Declared>
export type Fault = z.output<typeof SchemeFault>
type FieldFault = Omit<Fault, 'place'>

const fieldFault = (field: string, zh: string, en: string): FieldFault => ({ field, says: { zh, en } })
const collectFaults = (...all: (FieldFault | false)[]) => all.filter((each) => each !== false)

/** Criteria that an assessment must not use. Source: 国办函〔2026〕12号. */
const bannedCriteriaPattern = /学习时长|在线时长|点赞|转发量|积分|打卡|登录率|安装率|排名|study time|online time|\blikes\b|\branking/gi

function findTextFaults(indicator: Indicator): FieldFault[] {
  return indicatorTexts(indicator).flatMap(([field, text]) => {
    const [materialRequest, bannedCriterion] = [findUnnegatedMatch(text)?.[0], findUnnegatedMatch(text, bannedCriteriaPattern)?.[0]]
    return collectFaults(
      materialRequest !== undefined &&
        fieldFault(
          field,
          `考核不向单位另要材料，请去掉“${materialRequest}”，改用现有记录或由专家当面了解。`,
          `No new material may be asked for: take out “${materialRequest}”, and use the records or let the panel ask.`,
        ),
      bannedCriterion !== undefined &&
        fieldFault(
          field,
          `“${bannedCriterion}”不能作为考核依据，请去掉。`,
          `“${bannedCriterion}” may be no ground of an assessment; take it out.`,
        ),
    )
  })
}

function findFormulaFaults(indicator: Indicator): FieldFault[] {
  const { kind, formula } = indicator
  if (formula === undefined) return collectFaults(kind === 'RECORDS' && fieldFault('formula', '请写出计分的公式。', 'Write its formula.'))
  if (kind === 'GROUP' || kind === 'RUBRIC')
    return [fieldFault('formula', '这类指标不用公式，请去掉。', 'This kind has no formula; take it out.')]
  try {
    compileIndicatorFormula(indicator)
  } catch (error) {
    if (!(error instanceof FormulaError)) throw error
    return [{ field: 'formula', says: error.says, span: { from: error.from, to: error.to } }]
  }
  return collectFaults(
    factsIn(formula).length === 0 &&
      fieldFault('formula', '公式里没有记录，各单位都会一样。', 'It reads no fact, so all units would be alike.'),
  )
}

function findIndicatorFaults(indicator: Indicator, place: number, all: readonly Indicator[]): FieldFault[] {
  const { code, parent, kind, weight, rubric = [] } = indicator
  const [before, weighs, from] = [all.slice(0, place), kind !== 'GROUP' && kind !== 'VETO', rubric.map((level) => level.from)]
  return [
    ...collectFaults(
      before.some((each) => each.code === code) && fieldFault('code', `编号${code}用了两次。`, `The code ${code} is used twice.`),
      parent !== null &&
        !before.some((each) => each.code === parent && each.kind === 'GROUP') &&
        fieldFault('parent', `它的前面没有编号为${parent}的类别。`, `No heading ${parent} stands before it.`),
      kind === 'GROUP' &&
        !all.some((each) => each.parent === code) &&
        fieldFault('kind', '这个类别下还没有指标。', 'Nothing stands under this heading.'),
      weighs && weight === 0 && fieldFault('weight', '请给它分值，或删掉它。', 'Give it a weight, or take it out.'),
      !weighs && weight > 0 && fieldFault('weight', '类别和一票否决没有自己的分值。', 'A heading and a veto have no weight of their own.'),
      kind === 'RUBRIC' &&
        (!from.includes(0) || new Set(from).size < from.length) &&
        fieldFault('rubric', '评分档次要从0分起，各档的起点不能相同。', 'One level begins at 0, and no two begin at the same mark.'),
    ),
    ...findFormulaFaults(indicator),
    ...findTextFaults(indicator),
  ]
}

export function findSchemeFaults({ indicators, bands }: Scheme): Fault[] {
  const sum = indicators.reduce((all, { kind, weight }) => all + (kind === 'RECORDS' || kind === 'RUBRIC' ? weight : 0), 0)
  const [total, off] = [formatPoints(sum), formatPoints(Math.abs(fullMarks - sum))]
  const schemeFaults = collectFaults(
    sum < fullMarks &&
      fieldFault('weight', `分值合计${total}分，还差${off}分才到100分。`, `The weights add up to ${total}: ${off} is missing to 100.`),
    sum > fullMarks &&
      fieldFault('weight', `分值合计${total}分，比100分多了${off}分。`, `The weights add up to ${total}: ${off} more than 100.`),
    !(bands.GOOD > bands.FAIRLY_GOOD && bands.FAIRLY_GOOD > bands.AVERAGE && bands.AVERAGE > 0) &&
      fieldFault('bands', '好、较好、一般的起点要从高到低，并且大于0。', 'The bands begin from high to low, and above 0.'),
  )
  return [
    ...schemeFaults.map((each) => ({ place: null, ...each })),
    ...indicators.flatMap((indicator, place) => findIndicatorFaults(indicator, place, indicators).map((each) => ({ place, ...each }))),
  ]
}

/**
 * Finds formulas whose simulated result scoring would have to clamp: a share outside 0 to 1, or negative points. If no unit has a result,
 * as in the first year, the formula is tried with each fact at 1.
 */
export function findRangeFaults({ indicators }: Scheme, { units }: z.output<typeof Simulation>): Fault[] {
  return indicators.flatMap((indicator, place) => {
    if (indicator.formula === undefined) return []
    const [evaluate, used, isShare] = [compileIndicatorFormula(indicator), factsIn(indicator.formula), indicator.kind === 'RECORDS']
    const tryWith = (zh: string, en: string, counts: Readonly<Record<string, number | null>> = {}) => {
      const result = evaluate(Object.fromEntries(used.map((fact) => [fact, counts[fact] ?? 1])))
      return result === null ? [] : [{ zh, en, value: Number(result.toFixed(4)) }]
    }
    const simulated = units.flatMap(({ name, measured }) => tryWith(name, `For ${name}`, measured))
    const results = simulated.length > 0 || !isShare ? simulated : tryWith('各项记录都为1时', 'With each fact at 1')
    const wrong = results.find(({ value }) => value < 0 || (isShare && value > 1))
    if (wrong === undefined) return []
    const remedy =
      wrong.value < 0
        ? { zh: '不能小于0。请修改公式，或写成 max(0, …)。', en: 'which is below 0. Correct it, or write max(0, …).' }
        : {
            zh: '应在0到1之间。比例不要乘以100；需要封顶请写成 min(1, …)。',
            en: 'not a share from 0 to 1. Do not multiply by 100; to cap it, write min(1, …).',
          }
    return {
      place,
      ...fieldFault(
        'formula',
        `公式有误：${wrong.zh}的结果是${wrong.value}，${remedy.zh}`,
        `${wrong.en} the formula gives ${wrong.value}, ${remedy.en}`,
      ),
    }
  })
}

/** Formats a fault, prefixed with its indicator. */
export function formatSchemeFault({ indicators }: Scheme, { place, says, span }: Fault): LocalizedText {
  const indicator = indicators[place ?? -1]
  if (indicator === undefined) return says
  const [zh, en] = span === undefined ? ['', ''] : [`，公式第${span.from + 1}个字符`, `, character ${span.from + 1} of its formula`]
  return { zh: `${indicator.code} ${indicator.name}${zh}：${says.zh}`, en: `${indicator.code} ${indicator.name}${en}: ${says.en}` }
}

export interface SchemeVersion {
  title: string
  scheme: Scheme
  units: readonly { id: string; name: string }[]
}

/** Describes the changes between two versions. The list is empty only if the versions are equal. */
export function describeSchemeChanges(previous: SchemeVersion, current: SchemeVersion): LocalizedText[] {
  const changes: LocalizedText[] = []
  const addIf = (when: boolean, zh: string, en: string) => void (when && changes.push({ zh, en }))
  const [before, now] = [previous.scheme, current.scheme]
  for (const one of now.indicators) {
    const [old, label] = [before.indicators.find(({ code }) => code === one.code), `${one.code} ${one.name}`]
    addIf(old === undefined, `增加 ${label}`, `Added ${label}`)
    if (old === undefined) continue
    const [weights, formulas] = [
      `${formatPoints(old.weight)} → ${formatPoints(one.weight)}`,
      `${old.formula ?? '—'} → ${one.formula ?? '—'}`,
    ]
    addIf(old.weight !== one.weight, `${label}：分值 ${weights}`, `${label}: weight ${weights}`)
    addIf(old.formula !== one.formula, `${label}：公式 ${formulas}`, `${label}: formula ${formulas}`)
    const rest = [old, one].map((each) => ({ ...each, weight: 0, formula: '' }))
    addIf(!isDeepStrictEqual(rest[0], rest[1]), `${label}：修改了名称、说明或计分办法`, `${label}: its words or its kind were changed`)
  }
  for (const { code, name } of before.indicators)
    addIf(!now.indicators.some((each) => each.code === code), `删去 ${code} ${name}`, `Took out ${code} ${name}`)
  const [bands, caps] = [
    [now.bands.GOOD, now.bands.FAIRLY_GOOD, now.bands.AVERAGE],
    [now.caps.deductions, now.caps.bonus],
  ].map((all) => all.map(formatPoints).join(' / '))
  addIf(!isDeepStrictEqual(before.bands, now.bands), `等次的起点改为 ${bands}`, `The bands begin at ${bands}`)
  addIf(!isDeepStrictEqual(before.caps, now.caps), `扣分、加分的上限改为 ${caps}`, `Deductions and bonus are capped at ${caps}`)
  addIf(changes.length === 0 && !isDeepStrictEqual(before, now), '调整了指标的顺序', 'The indicators stand in another order')
  addIf(previous.title !== current.title, `名称改为“${current.title}”`, `It is called “${current.title}”`)
  for (const { id, name } of current.units)
    addIf(!previous.units.some((each) => each.id === id), `增加单位 ${name}`, `Added the unit ${name}`)
  for (const { id, name } of previous.units)
    addIf(!current.units.some((each) => each.id === id), `不再考核 ${name}`, `No longer assesses ${name}`)
  return changes
}
