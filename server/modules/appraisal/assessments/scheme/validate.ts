/** Finds the faults that block a scheme's publication, and describes the differences between two versions. */
import { isDeepStrictEqual } from 'node:util'
import type { z } from 'zod'
import type { Indicator as Declared, Scheme as Whole } from '#contract/appraisal/assessments'
import { factsIn, formulaToChinese } from '#contract/appraisal/facts'
import { schemeText } from '#contract/appraisal/schemeTexts'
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
          `考核不得要求另报材料，请删除“${materialRequest}”，改用现有记录或由专家当面了解。`,
          `Extra materials cannot be requested. Remove “${materialRequest}” and use existing records or panel interviews.`,
        ),
      bannedCriterion !== undefined &&
        fieldFault(
          field,
          `“${bannedCriterion}”不能作为考核依据，请删除。`,
          `“${bannedCriterion}” cannot be an assessment criterion. Remove it.`,
        ),
    )
  })
}

function findFormulaFaults(indicator: Indicator): FieldFault[] {
  const { kind, formula } = indicator
  if (formula === undefined) return collectFaults(kind === 'RECORDS' && fieldFault('formula', '请输入计分公式。', 'Enter a formula.'))
  if (kind === 'GROUP' || kind === 'RUBRIC')
    return [fieldFault('formula', '此类指标无需公式，请删除公式。', 'This type of indicator takes no formula. Remove it.')]
  try {
    compileIndicatorFormula(indicator)
  } catch (error) {
    if (!(error instanceof FormulaError)) throw error
    return [{ field: 'formula', says: error.says, span: { from: error.from, to: error.to } }]
  }
  return collectFaults(
    factsIn(formula).length === 0 && fieldFault('formula', '公式须至少引用一个数据项。', 'The formula must use at least one data item.'),
  )
}

function findIndicatorFaults(indicator: Indicator, place: number, all: readonly Indicator[]): FieldFault[] {
  const { code, parent, kind, weight, rubric = [] } = indicator
  const [before, weighs, from] = [all.slice(0, place), kind !== 'GROUP' && kind !== 'VETO', rubric.map((level) => level.from)]
  return [
    ...collectFaults(
      before.some((each) => each.code === code) && fieldFault('code', `编号${code}重复。`, `The code ${code} is used twice.`),
      parent !== null &&
        !before.some((each) => each.code === parent && each.kind === 'GROUP') &&
        fieldFault('parent', `本项之前缺少编号为${parent}的类别。`, `Category ${parent} must come before this item.`),
      kind === 'GROUP' &&
        !all.some((each) => each.parent === code) &&
        fieldFault('kind', '该类别下暂无指标。', 'This category has no indicators.'),
      weighs && weight === 0 && fieldFault('weight', '请设置分值或删除该指标。', 'Set a weight or delete the indicator.'),
      !weighs && weight > 0 && fieldFault('weight', '类别和一票否决项不设分值。', 'Categories and vetoes cannot have a weight.'),
      kind === 'RUBRIC' &&
        (!from.includes(0) || new Set(from).size < from.length) &&
        fieldFault('rubric', '评分档次须从0分起，各档起始分不能相同。', 'Levels must start at 0 and have different minimum scores.'),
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
      fieldFault('weight', `分值合计${total}分，应为100分，尚差${off}分。`, `The weights total ${total}, which is ${off} short of 100.`),
    sum > fullMarks &&
      fieldFault('weight', `分值合计${total}分，应为100分，超出${off}分。`, `The weights total ${total}, which is ${off} over 100.`),
    !(bands.GOOD > bands.FAIRLY_GOOD && bands.FAIRLY_GOOD > bands.AVERAGE && bands.AVERAGE > 0) &&
      fieldFault('bands', '好、较好、一般的分数线须依次降低且大于0。', 'Grade thresholds must be in descending order and above 0.'),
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
    const results = simulated.length > 0 || !isShare ? simulated : tryWith('各数据项均为1时', 'With each data item at 1')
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
  const [zh, en] =
    span === undefined
      ? ['', '']
      : [
          `，公式第${formulaToChinese(indicator.formula?.slice(0, span.from) ?? '').length + 1}个字符`,
          `, character ${span.from + 1} of its formula`,
        ]
  return {
    zh: `${indicator.code} ${indicator.name}${zh}：${says.zh}`,
    en: `${indicator.code} ${schemeText(indicator.name).en}${en}: ${says.en}`,
  }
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
    addIf(old.formula !== one.formula, `${label}：公式 ${formulaToChinese(formulas)}`, `${label}: formula ${formulas}`)
    const rest = [old, one].map((each) => ({ ...each, weight: 0, formula: '' }))
    addIf(
      !isDeepStrictEqual(rest[0], rest[1]),
      `${label}：修改名称、说明或计分方式`,
      `${label}: name, description or scoring method changed`,
    )
  }
  for (const { code, name } of before.indicators)
    addIf(!now.indicators.some((each) => each.code === code), `删除 ${code} ${name}`, `Deleted ${code} ${name}`)
  const [bands, caps] = [
    [now.bands.GOOD, now.bands.FAIRLY_GOOD, now.bands.AVERAGE],
    [now.caps.deductions, now.caps.bonus],
  ].map((all) => all.map(formatPoints).join(' / '))
  addIf(!isDeepStrictEqual(before.bands, now.bands), `等次分数线改为 ${bands}`, `Grade thresholds changed to ${bands}`)
  addIf(!isDeepStrictEqual(before.caps, now.caps), `扣分、加分的上限改为 ${caps}`, `Deductions and bonus are capped at ${caps}`)
  addIf(changes.length === 0 && !isDeepStrictEqual(before, now), '调整指标顺序', 'Indicators reordered')
  addIf(previous.title !== current.title, `名称改为“${current.title}”`, `Renamed to “${current.title}”`)
  for (const { id, name } of current.units)
    addIf(!previous.units.some((each) => each.id === id), `增加单位 ${name}`, `Added the unit ${name}`)
  for (const { id, name } of previous.units)
    addIf(!current.units.some((each) => each.id === id), `移除单位 ${name}`, `Removed the unit ${name}`)
  return changes
}
