import { Button } from 'antd'
import type { ReactElement } from 'react'
import { designFieldTypes, prefillSources } from '#contract/administration/formDesign'
import { attachmentLimits, type DesignField, designLimits, maxTableRows, prefillSourcesOf } from '#procedures'
import { useT } from '../../../../shared/i18n.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { NumberField } from '../../../ui/field/NumberField.tsx'
import { RowButtons } from '../../../ui/field/RowButtons.tsx'
import { Fields } from '../../../ui/form/Fields.tsx'
import { ConditionEditor } from './ConditionEditor.tsx'
import { createColumn, type ErrorAt, maxLabelLength, withType } from './fields.ts'
import { OptionsEditor } from './OptionsEditor.tsx'

const columnTypes: DesignField['type'][] = ['TEXT', 'PHONE', 'NUMBER', 'DATE', 'SINGLE']

interface PropertiesProps {
  field: DesignField
  errorAt: ErrorAt
  onField: (field: DesignField) => void
}

/** The properties that fields and table columns share. */
function BasicProperties({ field, errorAt, onField, isColumn = false }: PropertiesProps & { isColumn?: boolean }): ReactElement {
  const t = useT()
  const { type } = field
  const change = (part: Partial<DesignField>): void => onField({ ...field, ...part })
  const state = { value: field, change, error: (name: string) => errorAt(name) ?? errorAt('key') }
  return (
    <>
      <div className="designer-line">
        <Fields
          {...state}
          fields={{
            label: { type: 'text', label: t(isColumn ? 'formDesigner.columnLabel' : 'formDesigner.label'), longest: maxLabelLength },
          }}
        />
        <Field label={t(isColumn ? 'formDesigner.columnType' : 'formDesigner.type')} error={errorAt('type')}>
          <NativeSelect
            options={isColumn ? columnTypes : [...designFieldTypes]}
            nameOf={(each) => t(designFieldTypes.words[each])}
            value={type}
            onChoose={(next) => next && onField(withType(field, next))}
          />
        </Field>
      </div>
      <div className="buttons">
        <Fields
          {...state}
          fields={{
            required: { type: 'yes/no', label: t('officeForms.required') },
            decimals: type === 'NUMBER' && { type: 'yes/no', label: t('formDesigner.decimals') },
          }}
        />
      </div>
      {type === 'NUMBER' && (
        <div className="designer-line">
          {(['min', 'max'] as const).map((bound) => (
            <Field key={bound} label={t(`formDesigner.range.${bound}`)} error={errorAt(bound)}>
              <NumberField
                value={field[bound] ?? null}
                placeholder={String(bound === 'min' ? 0 : designLimits.number)}
                onChange={(value) => change({ [bound]: value ?? undefined })}
              />
            </Field>
          ))}
        </div>
      )}
      {(type === 'SINGLE' || type === 'MULTIPLE') && (
        <OptionsEditor options={field.options ?? []} errorAt={errorAt} onOptions={(options) => change({ options })} />
      )}
    </>
  )
}

function ColumnsEditor({ field, errorAt, onField }: PropertiesProps): ReactElement {
  const t = useT()
  const { columns = [] } = field
  const setColumns = (next: DesignField[]): void => onField({ ...field, columns: next })
  return (
    <Field
      group
      label={t('formDesigner.columns')}
      hint={t('formDesigner.columnsHint', { columns: designLimits.columns, rows: maxTableRows })}
      error={errorAt('columns')}
    >
      <div className="stack">
        {columns.map((column, index) => {
          const name = t('formDesigner.column', { n: index + 1 })
          return (
            <div key={column.key} className="inset" role="group" aria-label={name}>
              <BasicProperties
                isColumn
                field={column}
                errorAt={(path) => errorAt(`columns.${index}.${path}`)}
                onField={(next) => setColumns(columns.toSpliced(index, 1, next))}
              />
              <RowButtons rows={columns} row={column} name={name} onRows={setColumns} />
            </div>
          )
        })}
        <Button disabled={columns.length >= designLimits.columns} onClick={() => setColumns([...columns, createColumn(columns)])}>
          {t('formDesigner.addColumn')}
        </Button>
      </div>
    </Field>
  )
}

/** Edits one field. Its condition may refer to the `earlier` fields. */
export function FieldProperties({ earlier, ...props }: PropertiesProps & { earlier: readonly DesignField[] }): ReactElement {
  const t = useT()
  const { field, errorAt, onField } = props
  const change = (part: Partial<DesignField>): void => onField({ ...field, ...part })
  const sources = prefillSourcesOf(field.type)
  return (
    <>
      <BasicProperties {...props} />
      {field.type === 'TABLE' && <ColumnsEditor {...props} />}
      {(field.type === 'PHOTO' || field.type === 'FILE') && (
        <p className="quiet">{t(`formDesigner.uploads.${field.type}`, { count: attachmentLimits.files })}</p>
      )}
      <Fields value={field} change={change} fields={{ hint: { type: 'text', label: t('formDesigner.hint'), longest: 200 } }} />
      {sources.length > 0 && (
        <Field label={t('officeForms.prefilled')} hint={t('formDesigner.prefillHint')} error={errorAt('prefill')}>
          <NativeSelect
            none={t('formDesigner.noPrefill')}
            options={sources}
            nameOf={(source) => t(prefillSources.words[source])}
            value={field.prefill ?? ''}
            onChoose={(prefill) => change({ prefill })}
          />
        </Field>
      )}
      <ConditionEditor condition={field.showIf} earlier={earlier} error={errorAt('showIf')} onCondition={(showIf) => change({ showIf })} />
    </>
  )
}
