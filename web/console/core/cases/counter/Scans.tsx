/** Scanned pages with their order and size. They are stored encrypted on this computer and uploaded just before their case. */
import { useEffect, useId, useState } from 'react'
import { putFile } from '#contract/portal/files'
import { chooseLongestEdge } from '#contract/portal/pictureSize'
import { type Attached, attachmentLimits } from '#procedures'
import { call, Problem } from '../../../../shared/client.ts'
import { newId } from '../../../../shared/device.ts'
import { useT } from '../../../../shared/i18n.ts'
import { openAccountStore } from '../../../../shared/offline/accountStore.ts'
import { useSession } from '../../../../shared/session.tsx'
import { formatBytes } from '../../../../shared/formatBytes.ts'

/** In pixels: an A4 page at 200 dpi. */
const longestEdge = 2339
/** The server's upload limit (contract/portal/files.ts). */
const maxBytes = 20 * 1024 * 1024

/**
 * Converts an image to a JPEG just large enough to read. Returns a PDF unchanged.
 * @throws if the file is neither an image nor a PDF within the size limit
 */
async function prepareScan(file: File): Promise<Blob> {
  if ((await file.slice(0, 5).text()) === '%PDF-' && file.size <= maxBytes) return new Blob([file], { type: 'application/pdf' })
  const image = await createImageBitmap(file)
  const scale = Math.min(1, chooseLongestEdge(image, longestEdge) / Math.max(image.width, image.height))
  const canvas = new OffscreenCanvas(Math.ceil(image.width * scale), Math.ceil(image.height * scale))
  const context = canvas.getContext('2d')
  if (context === null) throw new Error('no canvas')
  // Fill with white, because JPEG turns transparent pixels black.
  context.fillStyle = '#fff'
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.drawImage(image, 0, 0, canvas.width, canvas.height)
  image.close()
  return canvas.convertToBlob({ type: 'image/jpeg', quality: 0.8 })
}

interface ScansProps {
  label: string
  hint: string | undefined
  files: Attached[]
  onFiles: (files: Attached[]) => void
}

export function Scans({ label, hint, files, onFiles }: ScansProps) {
  const t = useT()
  const id = useId()
  const { accountId } = useSession().me
  const [sizes, setSizes] = useState<ReadonlyMap<string, number>>(new Map())
  const [failed, setFailed] = useState<string[]>([])
  const [progress, setProgress] = useState<{ done: number; of: number }>()
  const reading = progress !== undefined
  useEffect(() => {
    const unknown = files.filter(({ fileId }) => !sizes.has(fileId))
    if (unknown.length === 0) return
    // An uploaded file is no longer stored locally, so its size is unknown.
    void openAccountStore(accountId)
      .then((store) => Promise.all(unknown.map(async ({ fileId }) => [fileId, (await store?.file(fileId))?.size ?? 0] as const)))
      .then((found) => setSizes((before) => new Map([...before, ...found])))
  }, [accountId, files, sizes])
  async function add(chosen: File[]) {
    if (reading) return
    if (files.length + chosen.length > attachmentLimits.pages) return setFailed([t('counter.scans.most', { most: attachmentLimits.pages })])
    setFailed([])
    setProgress({ done: 0, of: chosen.length })
    const store = await openAccountStore(accountId)
    const added: Attached[] = []
    // Scanners number their files, so sort numerically: 2 before 10.
    for (const [done, file] of chosen.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })).entries()) {
      setProgress({ done, of: chosen.length })
      try {
        const [page, fileId, name] = [await prepareScan(file), newId(), file.name.slice(-120)]
        await (store?.keepFile(fileId, page) ?? call(putFile, { params: { fileId }, query: { name }, body: page }))
        added.push({ fileId, name, mediaType: page.type })
      } catch (error) {
        if (error instanceof DOMException && error.name === 'QuotaExceededError') {
          // Delete the pages just added, to leave space for the case itself.
          for (const { fileId } of added.splice(0)) await store?.forgetFile(fileId)
          setFailed([t('counter.scans.full', { count: chosen.length })])
          break
        }
        const message = error instanceof Problem ? error.message : t('counter.scans.unreadable')
        setFailed((before) => [...before, `${file.name}: ${message}`])
      }
    }
    onFiles([...files, ...added])
    setProgress(undefined)
  }
  const remove = (removed: Attached) => {
    onFiles(files.filter((file) => file !== removed))
    void openAccountStore(accountId).then((store) => store?.forgetFile(removed.fileId))
  }
  const sizeOf = (some: readonly Attached[]) => {
    const bytes = some.reduce((sum, { fileId }) => sum + (sizes.get(fileId) ?? 0), 0)
    return bytes === 0 ? '' : formatBytes(bytes)
  }
  return (
    <div className="counter-scans" role="group" aria-label={label} aria-busy={reading}>
      <div className="files" data-stop="">
        <label className="link" htmlFor={id}>
          {t('counter.scans.add')} <kbd aria-hidden>{t('counter.scans.key')}</kbd>
        </label>
        <input
          id={id}
          className="unseen"
          type="file"
          accept="image/*,application/pdf"
          multiple
          onChange={({ target }) => {
            void add([...(target.files ?? [])])
            target.value = ''
          }}
        />
        <span className="quiet" role="status">
          {reading
            ? t('counter.scans.reading', progress)
            : files.length > 0
              ? t('counter.scans.sum', { count: files.length, size: sizeOf(files) })
              : hint}
        </span>
      </div>
      <ol className="points" hidden={files.length === 0}>
        {files.map((file, n) => (
          <li key={file.fileId}>
            {file.name} <small>{sizeOf([file])}</small>
            <button
              type="button"
              className="text"
              aria-label={t('counter.scans.earlier', { name: file.name })}
              disabled={n === 0 || reading}
              onClick={() => onFiles([...files.slice(0, n - 1), file, ...files.slice(n - 1).filter((other) => other !== file)])}
            >
              ↑
            </button>
            <button
              type="button"
              className="text"
              disabled={reading}
              aria-label={t('console.removeNamed', { name: file.name })}
              onClick={() => remove(file)}
            >
              ×
            </button>
          </li>
        ))}
      </ol>
      {failed.map((line) => (
        <p key={line} className="wrong" role="alert">
          {line}
        </p>
      ))}
    </div>
  )
}
