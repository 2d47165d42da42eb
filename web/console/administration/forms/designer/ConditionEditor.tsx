import type { ReactElement } from 'react'
import { conditionTests } from '#contract/administration/formDesign'
import { conditionTestsOf, type DesignField } from '#procedures'
import { useT } from '../../../../shared/i18n.ts'
import { optionsFrom } from '../../../../shared/questions.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { NumberField } from '../../../ui/field/NumberField.tsx'

type Condition = DesignField['showIf']

interface ConditionEditorProps {
  condition: Condition
  earlier: readonly DesignField[]
  error: string | undefined
  onCondition: (condition: Condition) => void
}

const createCondition = ({ key, type, min, options }: DesignField): Condition =>
  type === 'NUMBER' ? { field: key, test: 'AT_LEAST', value: min ?? 1 } : { field: key, test: 'IS', value: options?.[0]?.key ?? '' }

/** Edits "show this field if an earlier field is …". */
export function ConditionEditor({ condition, earlier, error, onCondition }: ConditionEditorProps): ReactElement {
  const t = useT()
  const sources = earlier.filter(({ type }) => conditionTestsOf(type).length > 0)
  const source = sources.find(({ key }) => key === condition?.field)
  /** Keeps a reference that is no longer valid in the list, so that choosing anything else is a change. */
  function choices(items: readonly { key: string; label: string }[], value: string): ReturnType<typeof optionsFrom> & { value: string } {
    const labels = new Map(items.map(({ key, label }) => [key, label]))
    if (value !== '' && !labels.has(value)) labels.set(value, t('formDesigner.invalidReference'))
    return { ...optionsFrom(labels), value }
  }
  return (
    <>
      <Field label={t('formDesigner.condition')} hint={source ? undefined : t('formDesigner.conditionHint')} error={error}>
        <NativeSelect
          {...choices(sources, condition?.field ?? '')}
          none={t('formDesigner.always')}
          onChoose={(chosen) => onCondition(sources.filter(({ key }) => key === chosen).map(createCondition)[0])}
        />
      </Field>
      {condition && source && (
        <div className="designer-line">
          <Field label={t('formDesigner.test')}>
            <NativeSelect
              {...choices(
                conditionTestsOf(source.type).map((key) => ({ key, label: t(conditionTests.words[key]) })),
                condition.test,
              )}
              onChoose={(test) => onCondition({ ...condition, test: test as typeof condition.test })}
            />
          </Field>
          <Field label={t('formDesigner.value')}>
            {source.type === 'NUMBER' ? (
              <NumberField
                value={typeof condition.value === 'number' ? condition.value : null}
                onChange={(value) => onCondition({ ...condition, value: value ?? '' })}
              />
            ) : (
              <NativeSelect
                {...choices(source.options ?? [], String(condition.value))}
                onChoose={(value = '') => onCondition({ ...condition, value })}
              />
            )}
          </Field>
        </div>
      )}
    </>
  )
}
