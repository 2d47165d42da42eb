import type { ReactElement } from 'react'
import { changeOf, formatChange } from '#contract/data/figures'
import { type Comparison, comparisons, type Figure, type MetricInfo } from '#contract/data/question'
import { useLanguage, useT } from '../../../shared/i18n.ts'

/** The changes of a figure against earlier periods. They have no colour, because more is not always better. */
export function Changes({
  figure,
  metric,
  compare,
}: {
  figure: Figure
  metric: MetricInfo
  compare: readonly Comparison[]
}): ReactElement | null {
  const t = useT()
  const language = useLanguage()
  if (compare.length === 0) return null
  return (
    <span className="answer-changes">
      {compare.map((each) => (
        <span key={each}>
          {t(comparisons.words[each])} {formatChange(changeOf(figure, each, metric), metric, language)}
        </span>
      ))}
    </span>
  )
}
