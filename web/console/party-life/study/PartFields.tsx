/** Form fields for one part of a study pack. */
import { Button, Input } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import { putFile } from '#contract/portal/files'
import { type PartInput, partKinds } from '#contract/party-life/study'
import { call, type Problem } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { Field, FormError } from '../../ui/field/Field.tsx'
import { LongText } from '../../ui/field/LongText.tsx'

export type PartFormValues = z.output<typeof PartInput>

interface PartFieldsProps {
  part: PartFormValues
  error: (name: 'title' | 'text' | 'fileId') => string | undefined
  onChange: (change: Partial<PartFormValues>) => void
  onRemove: () => void
}

const acceptedTypes = {
  AUDIO: 'audio/*,.mp3,.m4a,.wav',
  VIDEO: 'video/mp4,video/webm',
  BOOKLET: 'application/pdf,image/png,image/jpeg,image/webp',
} as const

export function PartFields({ part, error, onChange, onRemove }: PartFieldsProps) {
  const t = useT()
  const kind = t(partKinds.words[part.kind])
  return (
    <fieldset className="card">
      <legend>{part.title === '' ? kind : `${kind} · ${part.title}`}</legend>
      <Field label={t('console.study.partTitle')} error={error('title')} wide>
        <Input value={part.title} maxLength={80} required onChange={(event) => onChange({ title: event.target.value })} />
      </Field>
      {part.kind === 'ARTICLE' ? (
        <Field label={t('console.study.text')} hint={t('console.study.textHint')} error={error('text')} wide>
          <LongText value={part.text} lines={10} maxLength={20000} onText={(text) => onChange({ text })} />
        </Field>
      ) : (
        <FileField kind={part.kind} fileId={part.fileId} error={error('fileId')} onFile={(fileId) => onChange({ fileId })} />
      )}
      <Button type="text" onClick={onRemove}>
        {t('console.removeNamed', { name: part.title === '' ? kind : part.title })}
      </Button>
    </fieldset>
  )
}

interface FileFieldProps {
  kind: keyof typeof acceptedTypes
  fileId: string | null
  error: string | undefined
  onFile: (fileId: string) => void
}

function FileField({ kind, fileId, error: wrong, onFile }: FileFieldProps) {
  const t = useT()
  const [name, setName] = useState('')
  const [sending, setSending] = useState(false)
  const [uploadError, setUploadError] = useState<Problem | null>(null)

  async function send(file: File | undefined) {
    if (file === undefined) return
    setSending(true)
    setUploadError(null)
    try {
      const sent = await call(putFile, { params: { fileId: newId() }, query: { name: file.name.slice(-120) }, body: file })
      setName(sent.name)
      onFile(sent.id)
    } catch (error) {
      setUploadError(error as Problem)
    }
    setSending(false)
  }

  return (
    <>
      <Field label={t('console.study.file')} hint={t(`console.study.fileHint.${kind}`)} error={wrong} wide>
        <input type="file" accept={acceptedTypes[kind]} disabled={sending} onChange={(event) => void send(event.target.files?.[0])} />
      </Field>
      <p role="status" className="ok">
        {sending ? t('console.study.sending') : fileId === null ? '' : t('console.study.fileKept', { name })}
      </p>
      <FormError problem={uploadError} />
    </>
  )
}
