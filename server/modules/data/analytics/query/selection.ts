/** Narrows an answer to the groups that were asked for, such as the branches without a theme day or the three largest townships. */
import { createFigureLookup, formatValue } from '#contract/data/figures'
import { type Answer, type DimensionValue, type MetricInfo, type Selection, sortOrders, thresholdOperators } from '#contract/data/question'
import type { LocalizedText } from '#platform'
import { otherUnitsKey } from '../units.ts'

function meets(figure: number, { operator, value }: NonNullable<Selection['threshold']>): boolean {
  return { EQ: figure === value, LT: figure < value, LE: figure <= value, GT: figure > value, GE: figure >= value }[operator]
}

function describeSelection({ threshold, order, limit }: Selection, { label, format }: MetricInfo): LocalizedText[] {
  const parts: LocalizedText[] = []
  if (threshold !== undefined) {
    const [{ zh, en }, value] = [thresholdOperators.words[threshold.operator], formatValue(threshold.value, format)]
    parts.push({ zh: `${label.zh}${zh}${value}`, en: `${label.en} ${en} ${value}` })
  }
  if (order !== undefined) parts.push(sortOrders.words[order])
  if (limit !== undefined) parts.push({ zh: `前${limit}位（含并列）`, en: `First ${limit}, with ties` })
  return parts
}

const hiddenNote: LocalizedText = { zh: '标 * 的未参与比较，列在最后', en: 'Rows marked * are not compared, and come last' }

/** Selects by the figures that the viewer may see. Hidden ones are listed last, because their place would reveal them. */
export function applySelection(answer: Answer, selection: Selection): Answer {
  const { threshold, order, limit = Infinity } = selection
  const [[dimension, ...others], [metric]] = [answer.dimensions, answer.metrics]
  if (dimension === undefined || metric === undefined) return answer
  const lookUp = createFigureLookup(answer)
  const figureOf = ({ key }: DimensionValue) => lookUp(key)[0]?.value ?? Number.NaN
  const named = dimension.values.filter(({ key }) => key !== otherUnitsKey)
  const matching = named.filter((each) => (threshold === undefined ? !Number.isNaN(figureOf(each)) : meets(figureOf(each), threshold)))
  if (order !== undefined) matching.sort((a, b) => (figureOf(a) - figureOf(b)) * (order === 'ASC' ? 1 : -1))
  const last = matching[limit - 1]
  // A zero is never hidden.
  const asksForZero = threshold?.operator === 'EQ' && threshold.value === 0
  const hidden = named.filter(({ key }) => !asksForZero && lookUp(key)[0]?.isHidden)
  const values = [...matching.filter((each, n) => n < limit || (last !== undefined && figureOf(each) === figureOf(last))), ...hidden]
  const rowsByKey = Map.groupBy(answer.rows, ({ keys }) => keys[0])
  return {
    ...answer,
    conditions: [...answer.conditions, ...describeSelection(selection, metric), ...(hidden.length > 0 ? [hiddenNote] : [])],
    dimensions: [{ ...dimension, values }, ...others],
    rows: [...values.map(({ key }) => key), null].flatMap((key) => rowsByKey.get(key) ?? []),
    isEmpty: values.length === 0,
  }
}
