import { AutoComplete, Input, Modal } from 'antd'
import { type ImportDetail, type ImportRow, putImportRow } from '#contract/administration/imports'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { Field } from '../../ui/field/Field.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useMemoryDraft } from '../../../shared/form/draft.ts'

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
  // Any cell may hold an identity number.
  const draft = useMemoryDraft<{ cells: Record<string, string> }>({ cells: {} })
  const { cells } = draft.value
  const saving = useAction(putImportRow)
  const isField = (key: string | null) => detail.fields.some((field) => field.key === key)
  return (
    <Form
      layout="compact"
      draft={draft}
      action={saving}
      submitLabel={t('imports.preview.save')}
      leaveLabel={t('imports.back')}
      onSend={() => saving.run({ params: { importId: detail.id, rowId: row.id }, body: { cells, confirmed: true } })}
      onDone={onClose}
      onLeave={onClose}
    >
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
          const change = (text: string) => draft.change({ cells: { ...cells, [key]: text } })
          const problems = row.problems.filter(({ field }) => field === key).map(({ message }) => t(message))
          // A one-line input would drop the line breaks of a cell.
          const Text = row.cells[key]?.includes('\n') === true ? Input.TextArea : Input
          return (
            <Field
              key={key}
              label={`${t(heading)}${required ? ' *' : ''}`}
              hint={hint === null ? undefined : t(hint)}
              error={problems.length === 0 || key in cells ? saving.problem?.of(`body.cells.${key}`) : problems.join(' ')}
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
    </Form>
  )
}
