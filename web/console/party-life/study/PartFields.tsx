/** Form fields for one chapter of a course. Files upload as soon as they are chosen. */
import { Input } from 'antd'
import { type ReactElement, type ReactNode, useState } from 'react'
import { putCourseDocument } from '#contract/party-life/courses'
import { getPartFile, type PartInput, partKinds } from '#contract/party-life/study'
import { putFile } from '#contract/portal/files'
import { call, callForFile } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { documentOf } from '../../../shared/party-life/study/articleDocument.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { RecordingField } from '../../media/library/RecordingField.tsx'
import { RichEditor } from '../../media/news/editor/RichEditor.tsx'
import '../../media/news/editor/editor.css'
import '../../media/news/translations.ts'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { type ChosenQuestion, QuestionPicker } from '../questionbank/QuestionPicker.tsx'

export type PartFormValues = Omit<PartInput, 'questionIds'> & { questions?: ChosenQuestion[] }

interface PartFieldsProps {
  organisationId: string
  packId: string
  part: PartFormValues
  error: (name: keyof PartInput) => string | undefined
  onChange: (change: Partial<PartFormValues>) => void
  children: ReactNode
}

export function PartFields(props: PartFieldsProps): ReactElement {
  const { organisationId, part, error, onChange, children } = props
  const t = useT()
  const kind = t(partKinds.words[part.kind])
  return (
    <fieldset className="card">
      <legend>{part.title === '' ? kind : `${kind} · ${part.title}`}</legend>
      <Field label={t('console.study.partTitle')} error={error('title')} wide>
        <Input value={part.title} maxLength={80} required onChange={(event) => onChange({ title: event.target.value })} />
      </Field>
      <div className="stack" data-wide="">
        {part.kind === 'ARTICLE' ? (
          <ArticleField {...props} />
        ) : part.kind === 'QUIZ' ? (
          <QuestionPicker
            organisationId={organisationId}
            usage="PRACTICE"
            error={error('questionIds')}
            chosen={part.questions ?? []}
            onChange={(questions) => onChange({ questions })}
          />
        ) : (
          <FileField {...props} kind={part.kind} />
        )}
        {children}
      </div>
    </fieldset>
  )
}

/** The pictures and attachments that were added in this tab, by file id. The server shows them only once they belong to a course. */
const addedFiles = new Map<string, Blob>()

function ArticleField({ organisationId, packId, part, error, onChange }: PartFieldsProps): ReactElement {
  const t = useT()
  const uploading = useAsyncAction(({ id, name, blob }: { id: string; name: string; blob: Blob }) =>
    call(putFile, { params: { fileId: id }, query: { name: name.slice(-120), allow: 'office' }, body: blob }),
  )
  const message = error('text') ?? error('document') ?? error('fileId')
  return (
    <div role="group" aria-label={t('console.study.text')}>
      <RichEditor
        organisationId={organisationId}
        initial={documentOf(part)}
        onChange={(document) => onChange({ document })}
        loadFile={async (partId) => addedFiles.get(partId) ?? callForFile(getPartFile, { params: { packId, partId } })}
        addFile={(file) => {
          addedFiles.set(file.id, file.blob)
          uploading.run(file).catch(() => {})
        }}
        offerTitle={(title) => {
          if (part.title === '') onChange({ title: title.slice(0, 80) })
          return part.title === ''
        }}
      />
      {message !== undefined && (
        <p className="bad" role="alert">
          {message}
        </p>
      )}
      <FormError problem={uploading.problem} />
    </div>
  )
}

const acceptedTypes = {
  AUDIO: 'audio/*,.mp3,.m4a,.wav',
  VIDEO: 'video/mp4,video/webm',
  BOOKLET: '.pdf,.docx,.doc,.wps,.ppt,.pptx,.odp,.dps,image/png,image/jpeg,image/webp',
} as const

function FileField({ organisationId, kind, part, error, onChange }: PartFieldsProps & { kind: keyof typeof acceptedTypes }): ReactElement {
  const t = useT()
  const [name, setName] = useState('')
  const [incompletePages, setIncompletePages] = useState<number[]>([])
  const uploading = useAsyncAction(async (file: File) => {
    const [fileId, query] = [newId(), { name: file.name.slice(-120) }]
    const stored = await (kind === 'BOOKLET' && !file.type.startsWith('image/')
      ? call(putCourseDocument, { params: { organisationId, fileId }, query, body: file })
      : call(putFile, { params: { fileId }, query, body: file }))
    setName(query.name)
    setIncompletePages('incompletePages' in stored ? stored.incompletePages : [])
    onChange({ fileId, assetId: null })
  })
  return (
    <>
      <Field label={t('console.study.file')} hint={t(`console.study.fileHint.${kind}`)} error={error('fileId') ?? error('assetId')} wide>
        <input
          type="file"
          accept={acceptedTypes[kind]}
          disabled={uploading.busy}
          onChange={({ target }) => void (target.files?.[0] && uploading.run(target.files[0]).catch(() => {}))}
        />
      </Field>
      <p role="status" className="ok">
        {uploading.busy ? t('console.study.sending') : part.fileId === null || part.assetId ? '' : t('console.study.fileKept', { name })}
      </p>
      {incompletePages.length > 0 && !uploading.busy && (
        <p className="bad" role="alert">
          {t('console.study.incompletePages', { pages: incompletePages.join(', ') })}
        </p>
      )}
      <FormError problem={uploading.problem} />
      {kind !== 'BOOKLET' && (
        <RecordingField
          organisationId={organisationId}
          kind={kind}
          label={t('console.study.fromLibrary')}
          assetId={part.assetId ?? null}
          onChange={(assetId) => onChange({ assetId, fileId: null })}
        />
      )}
    </>
  )
}
