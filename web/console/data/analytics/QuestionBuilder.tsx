/** The form that builds a question. Every change is answered at once. */
import type { ReactElement } from 'react'
import type { Model, SubjectInfo } from '#contract/data/analytics'
import {
  comparisons,
  isTimeDimension,
  isUnitDimension,
  type Question,
  questionLimits,
  timeDimensions,
  unitGroupings,
} from '#contract/data/question'
import { createQuestion } from '../../../shared/data/analytics/questions.ts'
import { useT } from '../../../shared/i18n.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { CheckboxChips } from '../../ui/field/CheckboxChips.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { OrganisationField } from '../../ui/field/OrganisationField.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { FiltersField } from './FiltersField.tsx'
import { PeriodField } from './PeriodField.tsx'
import { SearchForm } from '../../../shared/form/SearchForm.tsx'

/** The first question about a subject: its main metric for each unit. */
export const defaultQuestion = ({ key, metrics }: SubjectInfo): Question =>
  createQuestion({ subject: key, metrics: metrics.slice(0, 1).map((each) => each.key), dimensions: ['unit'] })

/** A new level of units or unit of time replaces the one before. Past the limit, the last dimension is replaced. */
function chooseDimensions(before: readonly string[], chosen: readonly string[]): string[] {
  const added = chosen.find((key) => !before.includes(key))
  if (added === undefined) return [...chosen]
  const rival = before.findIndex((key) => [isUnitDimension, isTimeDimension].some((isOfKind) => isOfKind(key) && isOfKind(added)))
  return rival >= 0 ? before.with(rival, added) : [...before.slice(0, questionLimits.dimensions - 1), added]
}

interface QuestionBuilderProps {
  model: Model
  question: Question
  onQuestion: (question: Question) => void
}

export function QuestionBuilder({ model, question, onQuestion }: QuestionBuilderProps): ReactElement | null {
  const t = useT()
  const isParty = usePermission()('read:organisation')
  const subject = model.subjects.find(({ key }) => key === question.subject)
  if (subject === undefined) return null
  // A typed share or selection belongs to its metric and grouping, and a list of units to its scope.
  const change = (part: Partial<Question>) =>
    onQuestion({
      ...question,
      ...(part.metrics && { share: undefined }),
      ...((part.metrics ?? part.dimensions) && { selection: undefined }),
      ...((part.subject ?? part.unitId) && { onlyUnitIds: undefined, exceptUnitIds: undefined }),
      ...part,
    })
  const metrics = subject.metrics.filter(
    ({ key, detailOf }) => detailOf === undefined || question.metrics.some((each) => each === key || each === detailOf),
  )
  const levels = unitGroupings.filter(
    (key) => (key === 'branch' ? subject.hasBranches : model.levels.includes(key)) || question.dimensions.includes(key),
  )
  const dimensions = [
    ...levels.map((key) => ({ value: key, name: t(unitGroupings.words[key]) })),
    ...timeDimensions.map((key) => ({ value: key, name: t(timeDimensions.words[key]) })),
    ...subject.dimensions.map(({ key, label }) => ({ value: key, name: t(label) })),
  ]
  function chooseSubject(key: string | undefined): void {
    const next = model.subjects.find((each) => each.key === key)
    const common = question.dimensions.filter((each) =>
      each === 'branch' ? next?.hasBranches : isUnitDimension(each) || isTimeDimension(each),
    )
    if (next !== undefined) change({ subject: next.key, metrics: defaultQuestion(next).metrics, dimensions: common, filters: [] })
  }
  return (
    <SearchForm className="question-builder" aria-label={t('analytics.builder')} onSend={() => {}}>
      <Field label={t('analytics.subject')}>
        <NativeSelect
          value={subject.key}
          {...optionsFrom(model.subjects.map(({ key, label }) => [key, t(label)]))}
          onChoose={chooseSubject}
        />
      </Field>
      <CheckboxChips
        label={t('analytics.metrics')}
        chosen={question.metrics}
        options={metrics.map(({ key, label }) => ({ value: key, name: t(label) }))}
        onChange={(chosen) => chosen.length > 0 && change({ metrics: chosen.slice(-questionLimits.metrics) })}
      />
      <CheckboxChips
        label={t('analytics.dimensions')}
        hint={t('analytics.dimensionsHint', { count: questionLimits.dimensions })}
        chosen={question.dimensions}
        options={dimensions}
        onChange={(chosen) => change({ dimensions: chooseDimensions(question.dimensions, chosen) })}
      />
      <Field label={t('analytics.filters')} group>
        <FiltersField subject={subject} filters={question.filters} onFilters={(filters) => change({ filters })} />
      </Field>
      <Field label={t('analytics.period')} hint={subject.isStock ? t('analytics.stockHint') : undefined} group>
        <PeriodField period={question.period} onPeriod={(period) => change({ period })} />
      </Field>
      <CheckboxChips
        label={t('analytics.compare')}
        chosen={question.compare}
        options={comparisons.map((each) => ({ value: each, name: t(comparisons.words[each]) }))}
        onChange={(compare) => change({ compare })}
      />
      {isParty && (
        <Field label={t('analytics.chooseUnit')}>
          <OrganisationField value={null} onOrganisation={(unitId) => change({ unitId: unitId ?? undefined })} />
        </Field>
      )}
    </SearchForm>
  )
}
