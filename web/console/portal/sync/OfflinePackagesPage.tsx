/** Uploads offline packages that were brought as files from a place without a network, and prints receipts to take back. */
import { useRef, useState } from 'react'
import { Button } from 'antd'
import type { ReturnsOf } from '#contract/operation'
import { putPackage } from '#contract/portal/packages'
import { call, Problem } from '../../../shared/client.ts'
import { QrCodeImage } from '../../../shared/QrCodeImage.tsx'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { usePrintArea } from '../../../shared/print.ts'
import { splitIntoFrames, shortPackageId } from '../../../shared/package/frames.ts'
import { packageIdOf } from '../../../shared/package/encryption.ts'
import { Empty } from '../../../shared/states.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { DataTable } from '../../ui/list/DataTable.tsx'
import './carry.css'

interface PackageUpload {
  /** Sequence number of the file on this page. */
  key: number
  file: string
  packageId: string | undefined
  delivered?: ReturnsOf<typeof putPackage>
  /** The error message if the upload failed. */
  refused?: string
}

/**
 * Uploads a package and returns the result or the error message.
 * @throws any error that is not a `Problem`
 */
async function deliver(packageId: string, sealed: string): Promise<Pick<PackageUpload, 'delivered' | 'refused'>> {
  try {
    return { delivered: await call(putPackage, { params: { packageId }, body: { sealed } }) }
  } catch (error) {
    if (!(error instanceof Problem)) throw error
    return { refused: error.fields[0]?.message ?? error.message }
  }
}

export function OfflinePackagesPage() {
  const t = useT()
  const input = useRef<HTMLInputElement>(null)
  const [uploads, setUploads] = useState<readonly PackageUpload[]>([])
  const lastKey = useRef(0)

  async function uploadFiles(files: FileList | null) {
    for (const file of files ?? []) {
      const sealed = (await file.text()).trim()
      const packageId = packageIdOf(sealed)
      lastKey.current += 1
      const upload: PackageUpload = { key: lastKey.current, file: file.name, packageId }
      if (packageId === undefined) upload.refused = t('console.carry.notAPackage')
      setUploads((before) => [upload, ...before])
      if (packageId === undefined) continue
      const result = await deliver(packageId, sealed)
      setUploads((before) => before.map((each) => (each.key === upload.key ? { ...each, ...result } : each)))
    }
    if (input.current !== null) input.current.value = ''
  }

  const receipts = uploads.flatMap(({ delivered }) => delivered ?? [])
  return (
    <>
      <p className="note">{t('console.carry.note')}</p>
      <label className="carry-choice file-choice">
        <span>{t('console.carry.choose')}</span>
        <input ref={input} type="file" accept=".txt,text/plain" multiple onChange={(event) => void uploadFiles(event.target.files)} />
      </label>
      {uploads.length === 0 ? <Empty text={t('console.carry.none')} /> : <Results uploads={uploads} />}
      {receipts.length > 0 && <Receipts receipts={receipts} />}
    </>
  )
}

function Results({ uploads }: { uploads: readonly PackageUpload[] }) {
  const t = useT()
  const language = useLanguage()
  return (
    <div aria-live="polite">
      <DataTable
        embedded
        label={t('console.carry.title')}
        rows={uploads}
        idOf={({ key }) => String(key)}
        columns={[
          { key: 'file', title: t('console.carry.file'), cell: ({ file }) => file },
          {
            key: 'package',
            title: t('console.carry.package'),
            cell: ({ packageId }) => (packageId === undefined ? '—' : shortPackageId(packageId)),
          },
          {
            key: 'result',
            title: t('console.carry.result'),
            cell: ({ delivered, refused }) =>
              delivered !== undefined ? (
                <StatusBadge tone="ok">
                  {t(delivered.repeated ? 'console.carry.before' : 'console.carry.delivered', {
                    time: formatDateTime(delivered.receivedAt, language),
                    count: delivered.acts,
                  })}
                </StatusBadge>
              ) : refused === undefined ? (
                <StatusBadge tone="wait">{t('console.carry.sending')}</StatusBadge>
              ) : (
                <StatusBadge tone="bad">{refused}</StatusBadge>
              ),
          },
        ]}
      />
    </div>
  )
}

function Receipts({ receipts }: { receipts: readonly ReturnsOf<typeof putPackage>[] }) {
  const t = useT()
  const [areaRef, printArea] = usePrintArea()
  const codes = receipts.flatMap(({ packageId, receipt }) =>
    splitIntoFrames('RECEIPT', packageId, receipt).map((text, at, all) => ({ packageId, text, number: at + 1, total: all.length })),
  )
  return (
    <section>
      <p className="note">{t('console.carry.receiptNote')}</p>
      <div ref={areaRef} className="carry-codes">
        {codes.map(({ packageId, text, number, total }) => {
          const label = t('console.carry.receipt', { name: shortPackageId(packageId), number, total })
          return (
            <figure key={text}>
              <QrCodeImage text={text} label={label} />
              <figcaption>{label}</figcaption>
            </figure>
          )
        })}
      </div>
      <Button onClick={printArea}>{t('console.carry.print')}</Button>
    </section>
  )
}
