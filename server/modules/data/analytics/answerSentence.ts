/** Says an answer in a sentence, with its place, period and conditions. */
import {
  blankEmptyRows,
  changeOf,
  createFigureLookup,
  describePeriod,
  figureLabels,
  formatChange,
  formatFigure,
  formatValue,
  hasHiddenFigures,
  nameOf,
  unitOf,
} from '#contract/data/figures'
import { type Answer, comparisons, type Figure, type Question } from '#contract/data/question'
import { placeLabel } from '#modules/directory/areas'
import type { LocalizedText } from '#platform'

type Language = keyof LocalizedText

/** Enough for the prefectures of a province. */
const maxListed = 20
const marks = {
  zh: { comma: '，', semicolon: '；', colon: '：', stop: '。', space: '' },
  en: { comma: ', ', semicolon: '; ', colon: ': ', stop: '. ', space: ' ' },
}

function formatFigures({ metrics, compare }: Answer, figures: readonly Figure[], language: Language, withNames: boolean): string {
  const { comma, space } = marks[language]
  const parts = metrics.flatMap((metric, n) => {
    const figure = figures[n] ?? { value: null }
    const words = [
      withNames ? metric.label[language] : '',
      formatFigure(figure, metric, language),
      figure.value === null ? '' : unitOf(metric, language),
    ]
    const changes = compare.map((each) => {
      const [change, base = null] = [changeOf(figure, each, metric), figure[each]]
      const name = comparisons.words[each][language] + space
      const earlier =
        base === null || change === 0 || (base === 0 && figure.value === null)
          ? ''
          : `${comma}${{ zh: '对比期为', en: 'from ' }[language]}${formatValue(base, metric.format)}`
      return name + formatChange(change, metric, language) + earlier
    })
    return [words.join(space).trim(), ...changes]
  })
  return parts.join(comma)
}

/** Lists the first dimension's values with their figures. */
function listGroups({ selection, display, share: part }: Question, answer: Answer, language: Language): string {
  const { comma, semicolon } = marks[language]
  const lookUp = createFigureLookup(answer)
  const [values, total] = [answer.dimensions[0]?.values ?? [], lookUp()[0]?.value]
  const metrics = part === undefined ? answer.metrics : answer.metrics.slice(0, 1)
  const groups = values.slice(0, maxListed).map((value) => {
    if (selection?.threshold?.operator === 'EQ') return nameOf(value, language)
    const figures = lookUp(value.key)
    const share = display === 'PIE' && total && figures[0]?.value ? comma + formatValue(figures[0].value / total, 'percent') : ''
    return `${nameOf(value, language)} ${formatFigures({ ...answer, metrics }, figures, language, metrics.length > 1)}${share}`
  })
  if (values.length > maxListed || answer.dimensions.length > 1)
    groups.push({ zh: '其余见完整结果', en: 'see the full answer for the rest' }[language])
  return groups.join(semicolon)
}

/** Returns the total and the first groups. With a threshold, the number of matching groups replaces the total. */
export function toSentence(question: Question, counted: Answer, language: Language): string {
  const answer = blankEmptyRows(counted)
  const { comma, colon, stop } = marks[language]
  const about = [
    placeLabel(answer.trail.at(-1)?.name ?? '')[language],
    describePeriod(answer, language),
    ...answer.conditions.map((each) => each[language]),
  ]
  const lookUp = createFigureLookup(answer)
  const [dimension] = answer.dimensions
  let lead = formatFigures(answer, lookUp(), language, true)
  if (question.selection !== undefined && dimension !== undefined) {
    const { label, values } = dimension
    const isCountable = question.selection.threshold !== undefined && !values.some(({ key }) => lookUp(key)[0]?.isHidden)
    lead = (isCountable ? { zh: `共${values.length}个${label.zh}`, en: `${values.length} found` } : answer.title)[language]
  }
  const sentence = [[...about, lead].join(comma), listGroups(question, answer, language)].filter(Boolean).join(colon)
  return sentence + stop + (hasHiddenFigures(answer) ? figureLabels.hiddenNote[language] : '')
}
