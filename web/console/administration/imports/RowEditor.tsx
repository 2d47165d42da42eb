import { AutoComplete, Button, Input, Modal } from 'antd'
import { type SyntheticEvent, useState } from 'react'
import { type ImportDetail, type ImportRow, putImportRow } from '#contract/administration/imports'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'

interface RowEditorProps {
  detail: ImportDetail
  onClose: () => void
}

/** The dialog in which a row of the preview is corrected. It is open while `row` is given. */
export function RowEditor({ row, ...props }: RowEditorProps & { row: ImportRow | undefined }) {
  const t = useT()
  return (
    <Modal open={row !== undefined} title={row && t('imports.preview.editRow', row)} width={760} footer={null} onCancel={props.onClose}>
      {row && <RowForm key={row.id} row={row} {...props} />}
    </Modal>
  )
}

function RowForm({ detail, row, onClose }: RowEditorProps & { row: ImportRow }) {
  const t = useT()
  const [cells, setCells] = useState<Record<string, string>>({})
  const saving = useAction(putImportRow)
  const isField = (key: string | null) => detail.fields.some((field) => field.key === key)
  function save(event: SyntheticEvent) {
    event.preventDefault()
    saving.run({ params: { importId: detail.id, rowId: row.id }, body: { cells, confirmed: true } }).then(onClose, () => {})
  }
  return (
    <form className="import-editor" onSubmit={save}>
      {row.problems
        .filter(({ field }) => !isField(field))
        .map(({ message }) => (
          <p key={message.zh} className="wrong">
            {t(message)}
          </p>
        ))}
      <div className="import-choices">
        {detail.fields.map(({ key, heading, required, hint, options }) => {
          const value = cells[key] ?? row.cells[key] ?? ''
          const change = (text: string) => setCells({ ...cells, [key]: text })
          const problems = row.problems.filter(({ field }) => field === key).map(({ message }) => t(message))
          // A one-line input would drop the line breaks of a cell.
          const Text = row.cells[key]?.includes('\n') === true ? Input.TextArea : Input
          return (
            <Field
              key={key}
              label={`${t(heading)}${required ? ' *' : ''}`}
              hint={hint === null ? undefined : t(hint)}
              error={problems.length === 0 || key in cells ? undefined : problems.join(' ')}
            >
              {options.length === 0 ? (
                <Text value={value} onChange={({ target }) => change(target.value)} />
              ) : (
                <AutoComplete value={value} options={options.map((option) => ({ value: option }))} onChange={change} />
              )}
            </Field>
          )
        })}
      </div>
      <FormError problem={saving.problem} />
      <div className="buttons">
        <Button type="primary" htmlType="submit" loading={saving.busy}>
          {t('imports.preview.save')}
        </Button>
        <Button onClick={onClose}>{t('imports.back')}</Button>
      </div>
    </form>
  )
}
