/** Shows a form as it will be filled, with everything that is doubtful or empty. A correction is saved at once. */
import { Button, Checkbox } from 'antd'
import { type ReactElement, useState } from 'react'
import { columnName } from '#contract/columnName'
import type { MonthRange } from '#contract/data/question'
import {
  columnFigures,
  columnPeriods,
  columnScales,
  copyFormSheet,
  type FormColumn,
  type FormNotice,
  type FormPreview as Preview,
  previewForm,
  putForm,
  type ReportForm,
  type RowUnit,
} from '#contract/data/reporting'
import { useWhenReady } from '../../../shared/data/analytics/useAnswer.ts'
import { useT } from '../../../shared/i18n.ts'
import { queryOptionsFor, useAction } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { useAutoFocus } from '../../ui/field/keyboard.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { requestId } from '../../../shared/requestId.ts'

type Place = Pick<FormNotice, 'column' | 'line'>

export function FormPreview({
  form,
  period,
  onBind,
}: {
  form: ReportForm
  period: MonthRange
  onBind: (formId: string) => void
}): ReactElement {
  const t = useT()
  const { id: formId, title, level, columns, version } = form
  const request = useWhenReady(queryOptionsFor(previewForm, { params: { formId }, body: { period } }))
  const [saving, copying] = [useAction(putForm), useAction(copyFormSheet)]
  const [{ column = -1, line }, setPlace] = useState<Place>({})
  const edited = columns[column]
  const save = (change: { columns: FormColumn[] } | { rowUnits: RowUnit[] }) =>
    void saving.run({ params: { formId }, body: { title, level, columns, version, ...change } }).catch(() => {})
  const copy = (sheet: string) =>
    void copying.run({ params: { formId: requestId('copy', formId, sheet) }, body: { sourceId: formId, sheet } }).then(
      ({ id }) => onBind(id),
      () => {},
    )
  const link = (label: string, onClick: () => void) => (
    <button type="button" className="link" onClick={onClick}>
      {label}
    </button>
  )
  function actionFor({ sheet, ...place }: FormNotice) {
    if (sheet !== undefined)
      return (
        <Button size="small" loading={copying.busy} onClick={() => copy(sheet)}>
          {t('reporting.preview.copySheet')}
        </Button>
      )
    if (columns[place.column ?? -1]?.kind === 'ASKED') return link(t('reporting.preview.chooseMetric'), () => onBind(formId))
    return (place.column ?? place.line) !== undefined && link(t('reporting.preview.check'), () => setPlace(place))
  }
  const tableColumns = ({ readings }: Preview) =>
    columns.map(({ heading, kind }, n): Column<Preview['rows'][number]> => {
      const [name, reading] = [`${columnName(n)} ${heading}`, readings[n]]
      return {
        key: String(n),
        title: (
          <>
            {kind === 'METRIC' ? link(name, () => setPlace({ column: n })) : name}
            {reading && <div className="quiet">{t(reading)}</div>}
          </>
        ),
        number: kind === 'METRIC',
        cell: (row) => (kind === 'UNIT' && row.isNamed ? link(row.cells[n] ?? '', () => setPlace({ line: row.line })) : row.cells[n]),
      }
    })
  return (
    <section className="stack form-pane">
      <h3>{t('reporting.preview.title')}</h3>
      <p className="quiet" role="status">
        {request.progress ?? t('reporting.preview.hint')}
      </p>
      <QueryBoundary request={request}>
        {(preview) => (
          <>
            {preview.notices.length > 0 && (
              <ul className="card wait-edge form-notices" aria-label={t('reporting.preview.notices')}>
                {preview.notices.map((notice) => (
                  <li key={notice.message.en}>
                    {t(notice.message)} {actionFor(notice)}
                  </li>
                ))}
              </ul>
            )}
            {edited && (
              <ColumnOptions
                key={column}
                column={edited}
                isBusy={saving.busy}
                onChange={(change) => save({ columns: columns.with(column, { ...edited, ...change }) })}
              />
            )}
            {line !== undefined && (
              <RowOptions key={line} line={line} preview={preview} isBusy={saving.busy} onChange={(rowUnits) => save({ rowUnits })} />
            )}
            <FormError problem={saving.problem ?? copying.problem} />
            {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll a wide table */}
            <div className="form-preview" role="group" aria-label={t('reporting.preview.title')} tabIndex={0}>
              <DataTable
                embedded
                label={t('reporting.preview.title')}
                rows={preview.rows}
                idOf={(row) => String(row.line)}
                columns={tableColumns(preview)}
              />
            </div>
            {preview.omittedRows > 0 && <p className="quiet">{t('reporting.preview.omitted', { rows: preview.omittedRows })}</p>}
          </>
        )}
      </QueryBoundary>
    </section>
  )
}

function ColumnOptions({
  column,
  isBusy,
  onChange,
}: {
  column: FormColumn
  isBusy: boolean
  onChange: (change: Partial<FormColumn>) => void
}): ReactElement {
  const t = useT()
  const ref = useAutoFocus<HTMLFieldSetElement>()
  const none = t('reporting.preview.automatic')
  return (
    <fieldset className="form-options" disabled={isBusy} tabIndex={-1} ref={ref}>
      <legend>{column.heading}</legend>
      <label>
        {t('reporting.preview.period')}{' '}
        <NativeSelect
          value={column.period ?? ''}
          none={none}
          options={columnPeriods}
          onChoose={(value) => onChange({ period: value ?? null })}
        />
      </label>
      <label>
        {t('reporting.preview.figure')}{' '}
        <NativeSelect
          value={column.figure ?? ''}
          none={none}
          options={columnFigures}
          onChoose={(value) => onChange({ figure: value ?? null })}
        />
      </label>
      <label>
        {t('reporting.preview.scale')}{' '}
        <NativeSelect
          value={column.scale ?? ''}
          none={none}
          options={columnScales}
          onChoose={(value) => onChange({ scale: value ?? null })}
        />
      </label>
      <Checkbox checked={column.keepsEntries === true} onChange={({ target }) => onChange({ keepsEntries: target.checked })}>
        {t('reporting.preview.keepsEntries')}
      </Checkbox>
      <Checkbox checked={column.isConfirmed === true} onChange={({ target }) => onChange({ isConfirmed: target.checked })}>
        {t('reporting.preview.isConfirmed')}
      </Checkbox>
    </fieldset>
  )
}

interface RowOptionsProps {
  line: number
  preview: Preview
  isBusy: boolean
  onChange: (rowUnits: RowUnit[]) => void
}

function RowOptions({ line, preview: { rows, units, rowUnits }, isBusy, onChange }: RowOptionsProps): ReactElement {
  const t = useT()
  const ref = useAutoFocus<HTMLFieldSetElement>()
  const [chosen, matched] = [rowUnits, rows].map((list) => list.find((each) => each.line === line)?.unit)
  const others = rowUnits.filter((each) => each.line !== line)
  const choose = (key: string | undefined) =>
    onChange(key === undefined ? others : [...others, { line, unit: key === 'none' ? null : key }])
  const options = optionsFrom([['none', t('reporting.preview.leaveRow')], ...units.map(({ key, name }) => [key, name] as const)])
  return (
    <fieldset className="form-options" disabled={isBusy} tabIndex={-1} ref={ref}>
      <legend>{t('reporting.preview.row', { line })}</legend>
      <label>
        {t('reporting.preview.unit')}{' '}
        <NativeSelect
          value={chosen === null ? 'none' : (chosen ?? matched ?? '')}
          none={t('reporting.preview.automatic')}
          {...options}
          onChoose={choose}
        />
      </label>
      {matched && (
        <Checkbox checked={chosen === matched} onChange={({ target }) => choose(target.checked ? matched : undefined)}>
          {t('reporting.preview.isConfirmed')}
        </Checkbox>
      )}
    </fieldset>
  )
}
