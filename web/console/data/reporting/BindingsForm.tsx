/** Says what fills each column of a form. */
import { Input } from 'antd'
import type { ReactElement } from 'react'
import { columnName } from '#contract/columnName'
import type { Model } from '#contract/data/analytics'
import { unitDimensions } from '#contract/data/question'
import { columnKinds, type FormColumn, putForm, type ReportForm } from '#contract/data/reporting'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { completeFilters, FiltersField } from '../analytics/FiltersField.tsx'
import { WithModel } from '../analytics/WithModel.tsx'

export function BindingsForm({
  form: { id: formId, title, level, columns, version },
  onDone,
}: {
  form: ReportForm
  onDone: () => void
}): ReactElement {
  const t = useT()
  const draft = useDraft(`reportForm.${formId}`, { title, level, columns, version })
  const saving = useAction(putForm)
  const complete = ({ binding, ...column }: FormColumn) => ({
    ...column,
    binding: binding && { ...binding, filters: completeFilters(binding.filters) },
  })
  const editor = (
    <div>
      <WithModel>
        {(model) => (
          <ol className="form-columns">
            {draft.value.columns.map((column, n) => (
              <ColumnField
                key={columnName(n)}
                name={columnName(n)}
                column={column}
                model={model}
                onColumn={(next) => draft.change({ columns: draft.value.columns.with(n, next) })}
              />
            ))}
          </ol>
        )}
      </WithModel>
    </div>
  )
  return (
    <Form
      label={t('reporting.bind')}
      draft={draft}
      fields={{
        title: { type: 'text', label: t('reporting.title'), longest: 60 },
        level: { type: 'one of', label: t('reporting.level'), options: unitDimensions },
        columns: { type: 'own', label: t('reporting.columns'), hint: t('reporting.columnsHint'), wide: true, field: editor },
      }}
      conflictLabels={{
        columns: {
          label: t('reporting.columns'),
          format: (list) => list.map(({ heading, kind }, n) => `${columnName(n)} ${heading} · ${t(columnKinds.words[kind])}`).join('\n'),
        },
      }}
      action={saving}
      submitLabel={t('reporting.saveForm')}
      onSend={(values) => saving.run({ params: { formId }, body: { ...values, columns: values.columns.map(complete) } })}
      onDone={onDone}
      onLeave={onDone}
    />
  )
}

interface ColumnFieldProps {
  name: string
  column: FormColumn
  model: Model
  onColumn: (column: FormColumn) => void
}

function ColumnField({ name, column, model: { subjects }, onColumn }: ColumnFieldProps): ReactElement {
  const t = useT()
  const { heading, kind, binding } = column
  const subject = subjects.find(({ key }) => key === binding?.subject)
  const metrics = subjects.flatMap((each) =>
    each.metrics.map(({ key, label }) => [`${each.key}.${key}`, `${t(each.label)}：${t(label)}`] as const),
  )
  function chooseMetric(chosen: string | undefined): void {
    const [key = '', metric = ''] = chosen?.split('.') ?? []
    onColumn({
      ...column,
      binding: chosen === undefined ? null : { subject: key, metric, filters: key === binding?.subject ? binding.filters : [] },
    })
  }
  return (
    <li>
      <b>{name}</b>
      <Input
        aria-label={t('reporting.headingOf', { name })}
        value={heading}
        maxLength={200}
        onChange={({ target }) => onColumn({ ...column, heading: target.value })}
      />
      <NativeSelect
        aria-label={t('reporting.kindOf', { name })}
        value={kind}
        options={columnKinds}
        onChoose={(next = kind) => onColumn({ ...column, kind: next })}
      />
      {kind === 'METRIC' && (
        <div className="form-binding">
          <NativeSelect
            aria-label={t('reporting.metricOf', { name })}
            value={binding === null ? '' : `${binding.subject}.${binding.metric}`}
            none={t('reporting.chooseMetric')}
            {...optionsFrom(metrics)}
            onChoose={chooseMetric}
          />
          {binding && subject && (
            <FiltersField
              subject={subject}
              filters={binding.filters}
              onFilters={(filters) => onColumn({ ...column, binding: { ...binding, filters } })}
            />
          )}
        </div>
      )}
    </li>
  )
}
