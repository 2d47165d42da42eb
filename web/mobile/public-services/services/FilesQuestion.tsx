/** Attachment field. Photos and files are saved as soon as they are taken or selected. */
import type { ReactElement } from 'react'
import type { Attached } from '#procedures'
import { useFileUpload } from '../../../shared/core/cases/useFileUpload.ts'
import { useT } from '../../../shared/i18n.ts'
import { useFileUrl } from '../../../shared/useFileUrl.ts'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { shrinkPhoto } from '../../ui/photoCanvas.ts'

interface FilesQuestionProps {
  label: string
  photosOnly?: boolean | undefined
  error: string | undefined
  value: readonly Attached[]
  onChange: (value: Attached[]) => void
}

function Thumbnail({ fileId, load }: { fileId: string; load: (fileId: string) => Promise<File> }): ReactElement | null {
  const url = useFileUrl(fileId, load)
  return url === undefined ? null : <img src={url} alt="" width={96} />
}

export function FilesQuestion({ label, photosOnly, error, value, onChange }: FilesQuestionProps) {
  const t = useT()
  const { send, sending, refused, store } = useFileUpload(value, onChange)
  function remove(file: Attached): void {
    onChange(value.filter((one) => one !== file))
    store.discard?.(file.fileId)
  }
  return (
    <fieldset className="kinds">
      <legend>{label}</legend>
      <ul className="attached">
        {value.map((file) => (
          <li key={file.fileId} className="apart">
            <span>
              {store.load && file.mediaType.startsWith('image/') && <Thumbnail fileId={file.fileId} load={store.load} />}
              {file.name}
            </span>
            <button type="button" className="text" onClick={() => remove(file)}>
              {t('mobile.services.remove')}
            </button>
          </li>
        ))}
      </ul>
      <label className="button outline wide file-choice" data-uploading={sending && ''}>
        <span>{sending === undefined ? t('mobile.services.addFile') : t('mobile.services.sendingFile', { name: sending.name })}</span>
        <input
          type="file"
          className="unseen"
          multiple
          accept={photosOnly ? 'image/*' : (store.accept ?? 'image/*,video/*,audio/*,application/pdf')}
          disabled={sending !== undefined}
          onChange={({ target }) => {
            void send([...(target.files ?? [])], shrinkPhoto)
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
