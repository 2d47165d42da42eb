/** 人事数据导入: loads positions, cadres, civil servants and `.lrmx` forms through the shared import flow. */
import { Button, Card, Segmented } from 'antd'
import { getImport } from '#contract/administration/imports'
import { formUploadLimits, uploadForms } from '#contract/intranet/dossier'
import { personnelImportVariants } from '#contract/intranet/personnel'
import { History } from '../../console/administration/imports/History.tsx'
import { ImportFlow } from '../../console/administration/imports/ImportFlow.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { useUrlState } from '../../console/ui/urls.ts'
import { call, Problem } from '../../shared/client.ts'
import { useT } from '../../shared/i18n.ts'
import { useAsyncAction, useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { FilePickerButton } from './formParts.tsx'
import { requestId } from '../../shared/requestId.ts'

export function PersonnelImportPage() {
  const t = useT()
  const address = useUrlState()
  const organisationId = useSession().post?.organisationId ?? ''
  const importId = address.get('import')
  const opened = useOperation(getImport, { params: { importId: importId ?? '' } }, { enabled: importId !== undefined }).data
  const variant = personnelImportVariants.find((each) => each === (opened?.variant ?? address.get('variant'))) ?? 'positions'
  const restart = (next: string) => address.set({ import: undefined, variant: next })
  return (
    <div className="page imports-page">
      <Card
        title={<h2>{t('imports.new')}</h2>}
        extra={importId !== undefined && <Button onClick={() => restart(variant)}>{t('imports.new')}</Button>}
      >
        <div className="stack">
          <div className="buttons">
            <Segmented
              aria-label={t('imports.kind')}
              value={variant}
              options={personnelImportVariants.map((value) => ({ value, label: t(personnelImportVariants.words[value]) }))}
              onChange={restart}
            />
          </div>
          {importId === undefined && <p className="quiet">{t(`cadreRoster.import.${variant}`)}</p>}
          {variant === 'forms' && importId === undefined ? (
            <FormsUpload organisationId={organisationId} onUploaded={(id) => address.set({ import: id })} />
          ) : (
            <ImportFlow key={variant} kind="personnel" organisationId={organisationId} variant={variant} />
          )}
        </div>
      </Card>
      <Card title={<h2>{t('imports.history.title')}</h2>}>
        <History />
      </Card>
    </div>
  )
}

/** Packs several files, or those of a folder, into one zip. */
async function zipFiles(files: readonly File[]): Promise<File> {
  const { zipSync } = await import('fflate')
  const entries: Record<string, Uint8Array> = {}
  for (const file of files) entries[file.webkitRelativePath || file.name] = new Uint8Array(await file.arrayBuffer())
  const [name] = (files[0]?.webkitRelativePath || (files[0]?.name ?? '')).split(/[/.]/)
  return new File([zipSync(entries, { level: 0 })], `${name}.zip`)
}

function FormsUpload({ organisationId, onUploaded }: { organisationId: string; onUploaded: (importId: string) => void }) {
  const t = useT()
  const limits = { megabytes: formUploadLimits.bytes / 2 ** 20, files: formUploadLimits.files }
  const uploading = useAsyncAction(async (files: File[]) => {
    if (files.reduce((sum, { size }) => sum + size, 0) > formUploadLimits.bytes)
      throw new Problem('TOO_LARGE', 413, t('cadreRoster.import.limits', limits))
    const [first] = files
    const body = first !== undefined && files.length === 1 ? first : await zipFiles(files)
    const params = { organisationId, importId: requestId(uploadForms.id, organisationId, files) }
    await call(uploadForms, { params, query: { name: Array.from(body.name).slice(-200).join('') }, body })
    onUploaded(params.importId)
  })
  const picker = { disabled: uploading.busy, onFiles: (files: File[]) => void uploading.run(files).catch(() => {}) }
  return (
    <>
      <div className="buttons">
        <FilePickerButton accept=".zip,.lrmx" multiple {...picker}>
          {t('cadreRoster.import.chooseFiles')}
        </FilePickerButton>
        <FilePickerButton webkitdirectory="" {...picker}>
          {t('cadreRoster.import.chooseFolder')}
        </FilePickerButton>
        <span className="quiet" role="status">
          {uploading.busy ? t('imports.upload.reading') : t('cadreRoster.import.limits', limits)}
        </span>
      </div>
      <FormError problem={uploading.problem} />
    </>
  )
}
