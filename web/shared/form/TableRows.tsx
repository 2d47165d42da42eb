import { type ComponentType, type ReactElement, useState } from 'react'
import { type Answers, maxTableRows, validateAnswer } from '#procedures'
import { rememberFocus } from '../focus.ts'
import { useT } from '../i18n.ts'
import type { ProcedureFieldProps } from './procedureField.ts'
import './translations.ts'
import './tableRows.css'

interface TableRowsProps extends Omit<ProcedureFieldProps, 'name'> {
  /** The app's own field renderer. */
  Cell: ComponentType<ProcedureFieldProps>
}

const rowsOf = ({ optional }: TableRowsProps['field'], value: unknown): Answers[] => (value ?? (optional ? [] : [{}])) as Answers[]

/** Checks whether a cell shows the table's error, which is then not repeated below the table. */
export const hasFaultyCell = (field: TableRowsProps['field'], value: unknown): boolean =>
  rowsOf(field, value).some((row) =>
    Object.entries(field.columns ?? {}).some(([key, column]) => validateAnswer(key, column, row) !== undefined),
  )

/** Edits the rows of a `table` field. While the table has an error, each faulty cell shows its own. */
export function TableRows({ code, field, value, error, onChange, Cell }: TableRowsProps): ReactElement {
  const t = useT()
  const rows = rowsOf(field, value)
  const [removed, setRemoved] = useState<{ index: number; row: Answers }>()
  // Number and date inputs are uncontrolled, so rows are remounted when their positions change.
  const [generation, setGeneration] = useState(0)
  function rearrange(next: Answers[], undo?: typeof removed): void {
    const restoreFocus = rememberFocus()
    onChange(next)
    setRemoved(undo)
    setGeneration(generation + 1)
    restoreFocus()
  }
  const isFull = rows.length >= maxTableRows
  return (
    <div className="stack" role="group" aria-label={t(field.words)}>
      {rows.map((row, index) => {
        const name = t('formFields.row', { n: index + 1 })
        return (
          <div key={`${generation} ${index}`} className="table-field-row" role="group" aria-label={name}>
            <div className="apart">
              <b>{name}</b>
              <button type="button" className="text" onClick={() => rearrange(rows.toSpliced(index, 1), { index, row })}>
                {t('formFields.removeRow')}
              </button>
            </div>
            {Object.entries(field.columns ?? {}).map(([key, column]) => {
              const fault = error === undefined ? undefined : validateAnswer(key, column, row)
              return (
                <Cell
                  key={key}
                  code={code}
                  name={key}
                  field={column}
                  value={row[key]}
                  error={fault && t(fault)}
                  onChange={(cell) => onChange(rows.toSpliced(index, 1, { ...row, [key]: cell }))}
                />
              )
            })}
          </div>
        )
      })}
      <div className="buttons">
        <button type="button" className="button outline small" disabled={isFull} onClick={() => onChange([...rows, {}])}>
          {isFull ? t('formFields.full', { count: maxTableRows }) : t('formFields.addRow')}
        </button>
        {removed && !isFull && (
          <button type="button" className="text" onClick={() => rearrange(rows.toSpliced(removed.index, 0, removed.row))}>
            {t('formFields.restoreRow')}
          </button>
        )}
      </div>
    </div>
  )
}
