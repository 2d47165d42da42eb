/** Attachment field. Photos and files are uploaded as soon as they are taken or selected. */
import type { Attached } from '#procedures'
import { useFileUpload } from '../../../shared/core/cases/useFileUpload.ts'
import { useT } from '../../../shared/i18n.ts'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'

interface FilesQuestionProps {
  label: string
  error: string | undefined
  value: readonly Attached[]
  onChange: (value: Attached[]) => void
}

export function FilesQuestion({ label, error, value, onChange }: FilesQuestionProps) {
  const t = useT()
  const { send, sending, refused } = useFileUpload(value, onChange)
  return (
    <fieldset className="kinds">
      <legend>{label}</legend>
      <ul className="attached">
        {value.map((file) => (
          <li key={file.fileId} className="apart">
            <span>{file.name}</span>
            <button type="button" className="text" onClick={() => onChange(value.filter((one) => one !== file))}>
              {t('mobile.services.remove')}
            </button>
          </li>
        ))}
      </ul>
      <label className="button outline wide file-choice">
        <span>{sending === undefined ? t('mobile.services.addFile') : t('mobile.services.sendingFile', { name: sending.name })}</span>
        <input
          type="file"
          className="unseen"
          multiple
          accept="image/*,video/*,audio/*,application/pdf"
          disabled={sending !== undefined}
          onChange={({ target }) => {
            void send([...(target.files ?? [])])
            target.value = ''
          }}
        />
      </label>
      {error !== undefined && (
        <p className="note bad" role="alert">
          {error}
        </p>
      )}
      <ErrorMessage problem={refused} />
    </fieldset>
  )
}
