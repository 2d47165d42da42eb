/** Every sheet and column of the file with the field that it goes into. Content that is left out must be acknowledged. */
import { Alert, Button, Checkbox, Input, Table } from 'antd'
import { useState } from 'react'
import { getImportMapping, type ImportDetail, type ImportSheet, putImportMapping } from '#contract/administration/imports'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { Field, FormError } from '../../ui/field/Field.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { DiscardButton } from './parts.tsx'

interface MappingProps {
  detail: ImportDetail
  onCancelled: () => void
}

export function MappingStep(props: MappingProps) {
  const request = useOperation(getImportMapping, { params: { importId: props.detail.id } })
  return <QueryBoundary request={request}>{({ sheets }) => <MappingForm {...props} proposed={sheets} />}</QueryBoundary>
}

function MappingForm({ detail, proposed, onCancelled }: MappingProps & { proposed: ImportSheet[] }) {
  const t = useT()
  const [sheets, setSheets] = useState(proposed)
  const unused = useUnusedParts(sheets)
  // The acknowledgement holds for exactly the list that the user saw.
  const [acknowledged, setAcknowledged] = useState<string>()
  const acknowledgeUnused = acknowledged === unused.join()
  const saving = useAction(putImportMapping)
  function save() {
    const mapping = sheets.map(({ used, columns, defaults }) => ({ used, defaults, fields: columns.map(({ field }) => field) }))
    saving.run({ params: { importId: detail.id }, body: { sheets: mapping, acknowledgeUnused } }).catch(() => {})
  }
  return (
    <>
      {sheets.map((sheet, index) => (
        <SheetMapping
          key={sheet.name}
          sheet={sheet}
          fields={detail.fields}
          onChange={(changed) => setSheets(sheets.map((each, n) => (n === index ? changed : each)))}
        />
      ))}
      {unused.length > 0 && (
        <Alert
          type="warning"
          showIcon
          title={t('imports.mapping.unused')}
          description={
            <>
              <ul>
                {unused.map((part) => (
                  <li key={part}>{part}</li>
                ))}
              </ul>
              <Checkbox checked={acknowledgeUnused} onChange={({ target }) => setAcknowledged(target.checked ? unused.join() : undefined)}>
                {t('imports.mapping.acknowledge')}
              </Checkbox>
            </>
          }
        />
      )}
      <FormError problem={saving.problem} />
      <div className="buttons">
        <Button type="primary" loading={saving.busy} onClick={save}>
          {t('imports.mapping.confirm')}
        </Button>
        <DiscardButton importId={detail.id} onDiscarded={onCancelled} />
      </div>
    </>
  )
}

interface SheetMappingProps {
  sheet: ImportSheet
  fields: ImportDetail['fields']
  onChange: (sheet: ImportSheet) => void
}

function SheetMapping({ sheet, fields, onChange }: SheetMappingProps) {
  const t = useT()
  const { name, used, rows, note, header, columns, defaults } = sheet
  const fieldOf = (key: string | null) => fields.find((field) => field.key === key)
  const hasColumn = (key: string) => columns.some(({ field }) => field === key)
  const missing = fields.filter(({ key, required }) => required && !hasColumn(key) && (defaults[key] ?? '') === '')
  const withDefault = fields.filter(({ key, required }) => key in defaults || (required && !hasColumn(key)))
  /** A field has one column, so choosing it here takes it from another. */
  const mapColumn = (index: number, key: string | null) =>
    onChange({
      ...sheet,
      columns: columns.map((column, n) => ({ ...column, field: n === index ? key : column.field === key ? null : column.field })),
    })
  const shown = columns.map((column, index) => ({ ...column, index })).filter(({ heading, filled }) => heading !== '' || filled > 0)
  const nameOf = ({ heading, index }: (typeof shown)[number]) => heading || t('imports.mapping.column', { number: index + 1 })
  return (
    <div className="import-sheet" role="group" aria-label={t('imports.mapping.sheet', { name, rows })}>
      <Checkbox checked={used} disabled={rows === 0} onChange={({ target }) => onChange({ ...sheet, used: target.checked })}>
        <b>{t('imports.mapping.sheet', { name, rows })}</b>
      </Checkbox>
      {note && <p className="quiet">{t(note)}</p>}
      {used && missing.length > 0 && (
        <Alert
          type="error"
          showIcon
          title={t('imports.mapping.missing', { fields: missing.map(({ heading }) => t(heading)).join(t('imports.comma')) })}
        />
      )}
      {used && withDefault.length > 0 && (
        <div className="import-choices">
          {withDefault.map(({ key, heading }) => (
            <Field key={key} label={t('imports.mapping.default', { field: t(heading) })} hint={t('imports.mapping.defaultHint')}>
              <Input
                maxLength={200}
                value={defaults[key] ?? ''}
                onChange={({ target }) => onChange({ ...sheet, defaults: { ...defaults, [key]: target.value } })}
              />
            </Field>
          ))}
        </div>
      )}
      {used && (
        <Table<(typeof shown)[number]>
          size="small"
          rowKey="index"
          tableLayout="fixed"
          pagination={false}
          dataSource={shown}
          columns={[
            { title: t('imports.mapping.heading', { line: header.firstLine }), width: '18%', render: (_, column) => nameOf(column) },
            { title: t('imports.mapping.samples'), ellipsis: true, render: (_, { samples }) => samples.join(t('imports.comma')) },
            {
              title: t('imports.mapping.field'),
              width: '22%',
              render: (_, column) => (
                <NativeSelect
                  aria-label={t('imports.mapping.fieldOf', { column: nameOf(column) })}
                  value={column.field ?? ''}
                  none={t('imports.mapping.none')}
                  options={fields.map(({ key }) => key)}
                  nameOf={(key) => `${t(fieldOf(key)?.heading ?? { zh: key, en: key })}${fieldOf(key)?.required === true ? ' *' : ''}`}
                  onChoose={(key) => mapColumn(column.index, key ?? null)}
                />
              ),
            },
            {
              title: t('imports.mapping.hint'),
              render: (_, { field }) => <span className="quiet">{t(fieldOf(field)?.hint ?? { zh: '', en: '' })}</span>,
            },
          ]}
        />
      )}
    </div>
  )
}

/** One line for each sheet whose content, or part of it, is not imported. */
function useUnusedParts(sheets: readonly ImportSheet[]): string[] {
  const t = useT()
  return sheets.flatMap(({ name, used, rows, columns }) => {
    if (!used) return rows === 0 ? [] : [t('imports.mapping.sheet', { name, rows })]
    const headings = columns.flatMap(({ heading, field, filled }, index) =>
      field === null && filled > 0 ? [heading || t('imports.mapping.column', { number: index + 1 })] : [],
    )
    return headings.length === 0 ? [] : [t('imports.mapping.columnsOf', { name, columns: headings.join(t('imports.comma')) })]
  })
}
