import { useId } from 'react'
import type { Attached } from '#procedures'
import { useFileUpload } from '../../../shared/core/cases/useFileUpload.ts'
import { useT } from '../../../shared/i18n.ts'
import { useToast } from '../toast.tsx'
import { FormError } from './FormError.tsx'

interface AttachmentsFieldProps {
  files: Attached[]
  onFiles: (files: Attached[]) => void
  /** Heading to show when the field has no label. */
  title?: string
  photosOnly?: boolean | undefined
  /** Also accepts Word and Excel files. */
  allowsOffice?: boolean
}

/** Uploads and removes the attachments of a record or an answer. */
export function AttachmentsField({ files, onFiles, title, photosOnly, allowsOffice }: AttachmentsFieldProps) {
  const t = useT()
  const toast = useToast()
  const id = useId()
  const { send, sending, refused, store } = useFileUpload(files, onFiles, allowsOffice ? 'office' : undefined)
  return (
    <section className="files" aria-label={title ?? t('console.files.title')}>
      {title !== undefined && <h4>{title}</h4>}
      <ul className="chips">
        {files.map((file) => (
          <li key={file.fileId}>
            {file.name}
            <button
              type="button"
              aria-label={t('console.removeNamed', { name: file.name })}
              onClick={() => {
                onFiles(files.filter(({ fileId }) => fileId !== file.fileId))
                toast(t('console.files.removed', { name: file.name }), () => onFiles(files))
              }}
            >
              ×
            </button>
          </li>
        ))}
      </ul>
      <label className="link" htmlFor={id}>
        {t('console.files.add')}
      </label>
      <input
        id={id}
        className="unseen"
        type="file"
        multiple
        accept={photosOnly ? 'image/*' : store.accept}
        onChange={(event) => {
          void send([...(event.target.files ?? [])])
          event.target.value = ''
        }}
      />
      {sending !== undefined && (
        <p role="status" data-uploading="">
          {t('console.files.sending', sending)}
        </p>
      )}
      <FormError problem={refused} />
    </section>
  )
}
