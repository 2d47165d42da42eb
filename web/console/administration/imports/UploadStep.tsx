import { DownloadOutlined, InboxOutlined } from '@ant-design/icons'
import { Button, Input, Upload } from 'antd'
import { useState } from 'react'
import { getImportTemplate, importRetentionDays, maxImportBytes, uploadImport } from '#contract/administration/imports'
import { call, callForFile, Problem } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import type { ImportTarget } from './ImportButton.tsx'
import { requestId } from '../../../shared/requestId.ts'

const megabytes = maxImportBytes / 2 ** 20

/** Offers the template and takes the file. */
export function UploadStep({ kind, organisationId, variant, onUploaded }: ImportTarget & { onUploaded: (importId: string) => void }) {
  const t = useT()
  const [pasted, setPasted] = useState('')
  const query = { kind, ...(variant === undefined ? {} : { variant }) }
  const template = useFileDownload<true>(() => callForFile(getImportTemplate, { query }))
  const uploading = useAsyncAction(async (file: File) => {
    if (file.size > maxImportBytes) throw new Problem('TOO_LARGE', 413, t('imports.upload.tooLarge', { megabytes }))
    const params = { organisationId, importId: requestId(uploadImport.id, organisationId, query, file) }
    await call(uploadImport, { params, query: { ...query, name: Array.from(file.name).slice(-200).join('') }, body: file })
    onUploaded(params.importId)
  })
  return (
    <>
      <div className="buttons">
        <Button icon={<DownloadOutlined aria-hidden />} loading={template.taking !== undefined} onClick={() => template.take(true)}>
          {t('imports.upload.template')}
        </Button>
        <span className="quiet">{t('imports.upload.ownFile')}</span>
      </div>
      <Upload.Dragger
        accept={kind === 'questions' ? '.xlsx,.xls,.csv,.docx,.doc,.wps,.txt,.md,.gift' : '.xlsx,.xls,.csv'}
        showUploadList={false}
        hasControlInside={false}
        disabled={uploading.busy}
        beforeUpload={(file) => {
          uploading.run(file).catch(() => {})
          return false
        }}
      >
        <p className="ant-upload-drag-icon">
          <InboxOutlined aria-hidden />
        </p>
        <p className="ant-upload-text">{t(uploading.busy ? 'imports.upload.reading' : 'imports.upload.choose')}</p>
        <p className="quiet">
          {t(kind === 'questions' ? 'imports.upload.questionLimits' : 'imports.upload.limits', { megabytes, days: importRetentionDays })}
        </p>
      </Upload.Dragger>
      {kind === 'questions' && (
        <>
          <Field label={t('imports.upload.paste')} hint={t('imports.upload.pasteHint')} wide>
            <Input.TextArea rows={8} value={pasted} onChange={({ target }) => setPasted(target.value)} />
          </Field>
          <div className="buttons">
            <Button
              disabled={pasted.trim() === '' || uploading.busy}
              onClick={() => void uploading.run(new File([pasted], `${t('imports.upload.pastedName')}.txt`)).catch(() => {})}
            >
              {t('imports.upload.readPasted')}
            </Button>
          </div>
        </>
      )}
      <FormError problem={uploading.problem ?? template.problem} />
    </>
  )
}
