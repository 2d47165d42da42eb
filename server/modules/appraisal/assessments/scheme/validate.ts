/** Finds the faults that block a scheme's publication, and describes the differences between two versions. */
import { isDeepStrictEqual } from 'node:util'
import type { z } from 'zod'
import type { Indicator as Declared, Scheme as Whole } from '#contract/appraisal/assessments'
import { factsIn } from '#contract/appraisal/facts'
import type { SchemeFault } from '#contract/appraisal/schemes'
import { fullMarks, formatPoints, type LocalizedText } from '#rules'
import { askedIn, textsOf } from './burden.ts'
import { Mistake } from './formula.ts'
import { formulaOf } from '../measure.ts'

type Scheme = z.output<typeof Whole>
type Indicator = z.output<typeof Declared>
export type Fault = z.output<typeof SchemeFault>
type Found = Omit<Fault, 'place'>

const at = (field: string, zh: string, en: string): Found => ({ field, says: { zh, en } })
const found = (...all: (Found | false)[]) => all.filter((each) => each !== false)

/** Criteria that an assessment must not use. Source: 国办函〔2026〕12号. */
const noGround = /学习时长|在线时长|点赞|转发量|积分|打卡|登录率|安装率|排名|study time|online time|\blikes\b|\branking/gi

function ofWords(indicator: Indicator): Found[] {
  return textsOf(indicator).flatMap(([field, text]) => {
    const [asked, ground] = [askedIn(text)?.[0], askedIn(text, noGround)?.[0]]
    return found(
      asked !== undefined &&
        at(
          field,
          `考核不向单位另要材料，请去掉“${asked}”，改用现有记录或由专家当面了解。`,
          `No new material may be asked for: take out “${asked}”, and use the records or let the panel ask.`,
        ),
      ground !== undefined &&
        at(field, `“${ground}”不能作为考核依据，请去掉。`, `“${ground}” may be no ground of an assessment; take it out.`),
    )
  })
}

function ofFormula(indicator: Indicator): Found[] {
  const { kind, formula } = indicator
  if (formula === undefined) return found(kind === 'RECORDS' && at('formula', '请写出计分的公式。', 'Write its formula.'))
  if (kind === 'GROUP' || kind === 'RUBRIC') return [at('formula', '这类指标不用公式，请去掉。', 'This kind has no formula; take it out.')]
  try {
    formulaOf(indicator)
  } catch (error) {
    if (!(error instanceof Mistake)) throw error
    return [{ field: 'formula', says: error.says, span: { from: error.from, to: error.to } }]
  }
  return found(
    factsIn(formula).length === 0 && at('formula', '公式里没有记录，各单位都会一样。', 'It reads no fact, so all units would be alike.'),
  )
}

function ofIndicator(indicator: Indicator, place: number, all: readonly Indicator[]): Found[] {
  const { code, parent, kind, weight, rubric = [] } = indicator
  const [before, weighs, from] = [all.slice(0, place), kind !== 'GROUP' && kind !== 'VETO', rubric.map((level) => level.from)]
  return [
    ...found(
      before.some((each) => each.code === code) && at('code', `编号${code}用了两次。`, `The code ${code} is used twice.`),
      parent !== null &&
        !before.some((each) => each.code === parent && each.kind === 'GROUP') &&
        at('parent', `它的前面没有编号为${parent}的类别。`, `No heading ${parent} stands before it.`),
      kind === 'GROUP' &&
        !all.some((each) => each.parent === code) &&
        at('kind', '这个类别下还没有指标。', 'Nothing stands under this heading.'),
      weighs && weight === 0 && at('weight', '请给它分值，或删掉它。', 'Give it a weight, or take it out.'),
      !weighs && weight > 0 && at('weight', '类别和一票否决没有自己的分值。', 'A heading and a veto have no weight of their own.'),
      kind === 'RUBRIC' &&
        (!from.includes(0) || new Set(from).size < from.length) &&
        at('rubric', '评分档次要从0分起，各档的起点不能相同。', 'One level begins at 0, and no two begin at the same mark.'),
    ),
    ...ofFormula(indicator),
    ...ofWords(indicator),
  ]
}

export function faultsOf({ indicators, bands }: Scheme): Fault[] {
  const sum = indicators.reduce((all, { kind, weight }) => all + (kind === 'RECORDS' || kind === 'RUBRIC' ? weight : 0), 0)
  const [is, off] = [formatPoints(sum), formatPoints(Math.abs(fullMarks - sum))]
  const ofWhole = found(
    sum < fullMarks && at('weight', `分值合计${is}分，还差${off}分才到100分。`, `The weights add up to ${is}: ${off} is missing to 100.`),
    sum > fullMarks && at('weight', `分值合计${is}分，比100分多了${off}分。`, `The weights add up to ${is}: ${off} more than 100.`),
    !(bands.GOOD > bands.FAIRLY_GOOD && bands.FAIRLY_GOOD > bands.AVERAGE && bands.AVERAGE > 0) &&
      at('bands', '好、较好、一般的起点要从高到低，并且大于0。', 'The bands begin from high to low, and above 0.'),
  )
  return [
    ...ofWhole.map((each) => ({ place: null, ...each })),
    ...indicators.flatMap((indicator, place) => ofIndicator(indicator, place, indicators).map((each) => ({ place, ...each }))),
  ]
}

/** Formats a fault, prefixed with its indicator. */
export function faultInWords({ indicators }: Scheme, { place, says, span }: Fault): LocalizedText {
  const of = indicators[place ?? -1]
  if (of === undefined) return says
  const [zh, en] = span === undefined ? ['', ''] : [`，公式第${span.from + 1}个字符`, `, character ${span.from + 1} of its formula`]
  return { zh: `${of.code} ${of.name}${zh}：${says.zh}`, en: `${of.code} ${of.name}${en}: ${says.en}` }
}

export interface Version {
  title: string
  scheme: Scheme
  units: readonly { id: string; name: string }[]
}

/** Describes the changes between two versions. The list is empty only if the versions are equal. */
export function changesOf(was: Version, is: Version): LocalizedText[] {
  const said: LocalizedText[] = []
  const say = (when: boolean, zh: string, en: string) => void (when && said.push({ zh, en }))
  const [before, now] = [was.scheme, is.scheme]
  for (const one of now.indicators) {
    const [old, called] = [before.indicators.find(({ code }) => code === one.code), `${one.code} ${one.name}`]
    say(old === undefined, `增加 ${called}`, `Added ${called}`)
    if (old === undefined) continue
    const [weights, formulas] = [
      `${formatPoints(old.weight)} → ${formatPoints(one.weight)}`,
      `${old.formula ?? '—'} → ${one.formula ?? '—'}`,
    ]
    say(old.weight !== one.weight, `${called}：分值 ${weights}`, `${called}: weight ${weights}`)
    say(old.formula !== one.formula, `${called}：公式 ${formulas}`, `${called}: formula ${formulas}`)
    const rest = [old, one].map((each) => ({ ...each, weight: 0, formula: '' }))
    say(!isDeepStrictEqual(rest[0], rest[1]), `${called}：修改了名称、说明或计分办法`, `${called}: its words or its kind were changed`)
  }
  for (const { code, name } of before.indicators)
    say(!now.indicators.some((each) => each.code === code), `删去 ${code} ${name}`, `Took out ${code} ${name}`)
  const [bands, caps] = [
    [now.bands.GOOD, now.bands.FAIRLY_GOOD, now.bands.AVERAGE],
    [now.caps.deductions, now.caps.bonus],
  ].map((all) => all.map(formatPoints).join(' / '))
  say(!isDeepStrictEqual(before.bands, now.bands), `等次的起点改为 ${bands}`, `The bands begin at ${bands}`)
  say(!isDeepStrictEqual(before.caps, now.caps), `扣分、加分的上限改为 ${caps}`, `Deductions and bonus are capped at ${caps}`)
  say(said.length === 0 && !isDeepStrictEqual(before, now), '调整了指标的顺序', 'The indicators stand in another order')
  say(was.title !== is.title, `名称改为“${is.title}”`, `It is called “${is.title}”`)
  for (const { id, name } of is.units) say(!was.units.some((each) => each.id === id), `增加单位 ${name}`, `Added the unit ${name}`)
  for (const { id, name } of was.units) say(!is.units.some((each) => each.id === id), `不再考核 ${name}`, `No longer assesses ${name}`)
  return said
}
