/** Shows a document's scans one page at a time and uploads them in batches. */
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Button, Pagination, Progress } from 'antd'
import { useEffect, useRef, useState } from 'react'
import { getScan, putScan } from '#contract/intranet/dossier'
import type { Purpose } from '#contract/intranet/personnel'
import { QueryBoundary } from '../../console/ui/QueryBoundary.tsx'
import { call, callForFile, type Problem } from '../../shared/client.ts'
import { useT } from '../../shared/i18n.ts'
import type { ArchivePaper } from './PaperForm.tsx'
import { FilePickerButton, type CadreFileParams } from './formParts.tsx'

const maxConcurrentUploads = 2
/** The server holds 50 MB of one user's concurrent uploads, so larger scans go one by one. */
const maxConcurrentFileBytes = 25 * 1024 ** 2

/** Draws the watermark into the image itself, so that it shows in both themes and on saved or printed copies. Returns a data URL. */
async function addWatermark(file: File, watermark: string): Promise<string> {
  const page = await createImageBitmap(file)
  const { width, height } = page
  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  const [size, extent] = [Math.max(width, height) / 60, width + height]
  context.fillStyle = '#fff'
  context.fillRect(0, 0, width, height)
  context.drawImage(page, 0, 0)
  page.close()
  context.font = `${size}px ${getComputedStyle(document.body).fontFamily}`
  context.fillStyle = 'rgba(128, 128, 128, 0.3)'
  context.rotate(-0.42)
  const step = context.measureText(watermark).width + 4 * size
  for (let y = 0; y < extent; y += 8 * size) for (let x = -extent; x < extent; x += step) context.fillText(watermark, x, y)
  return canvas.toDataURL('image/jpeg')
}

export function Scans({
  file,
  paper,
  purpose,
  watermark,
}: {
  file: CadreFileParams
  paper: ArchivePaper
  purpose: Purpose
  watermark: string
}) {
  const t = useT()
  const queries = useQueryClient()
  const params = { ...file, paperId: paper.id }
  const [page, setPage] = useState(1)
  const [sending, setSending] = useState<{ done: number; all: number }>()
  const [failed, setFailed] = useState<string[]>([])
  const uploadQueue = useRef<[page: number, body: File][]>([])
  const stop = () => void (uploadQueue.current = [])
  // Closing the document cancels the queued uploads.
  useEffect(() => () => void (uploadQueue.current = []), [])
  // Drop a page from the cache as soon as it is no longer displayed.
  const picture = useQuery<string, Problem>({
    queryKey: [getScan.id, params, purpose, page],
    queryFn: async () => addWatermark(await callForFile(getScan, { params, query: { purpose, page } }), watermark),
    enabled: paper.scanned > 0,
    gcTime: 0,
  })

  async function send(files: File[], first: number) {
    const remainingPages = paper.pages - first + 1
    setFailed(files.length > remainingPages ? [t('dossier.scan.tooMany', { count: files.length, first, room: remainingPages })] : [])
    if (files.length > remainingPages) return
    uploadQueue.current = files.map((body, i) => [first + i, body])
    setSending({ done: 0, all: files.length })
    const work = async () => {
      for (let next = uploadQueue.current.shift(); next !== undefined; next = uploadQueue.current.shift()) {
        const [at, body] = next
        await call(putScan, { params, query: { page: at }, body }).catch(({ code, message }: Problem) => {
          setFailed((now) => [...now, t('dossier.scan.failed', { page: at, name: body.name, why: message })])
          if (code === 'OFFLINE') stop()
        })
        setSending((now) => now && { ...now, done: now.done + 1 })
      }
    }
    const concurrency = files.some(({ size }) => size > maxConcurrentFileBytes) ? 1 : maxConcurrentUploads
    await Promise.all(Array.from({ length: concurrency }, work))
    setSending(undefined)
    await queries.invalidateQueries()
  }

  const { firstUnscanned } = paper
  return (
    <div className="inset dossier-scans">
      <div className="dossier-head">
        <Pagination simple size="small" current={page} total={paper.pages} pageSize={1} showSizeChanger={false} onChange={setPage} />
        {sending === undefined ? (
          <span className="chips">
            {paper.scanned > 0 && (
              <FilePickerButton accept="image/*" onFiles={(files) => void send(files, page)}>
                {t('dossier.scan.replace')}
              </FilePickerButton>
            )}
            {firstUnscanned !== null && (
              <FilePickerButton accept="image/*" multiple onFiles={(files) => void send(files, firstUnscanned)}>
                {t('dossier.scan.add', { page: firstUnscanned })}
              </FilePickerButton>
            )}
          </span>
        ) : (
          <Button onClick={stop}>{t('dossier.scan.stop')}</Button>
        )}
      </div>
      {sending && (
        <Progress
          aria-label={t('dossier.scan.sending')}
          percent={(100 * sending.done) / sending.all}
          format={() => `${sending.done} / ${sending.all}`}
        />
      )}
      {failed.length > 0 && (
        <div className="refusal" role="alert">
          {failed.map((line) => (
            <p key={line}>{line}</p>
          ))}
        </div>
      )}
      {paper.scanned === 0 ? (
        <p className="quiet">{t('dossier.scan.how')}</p>
      ) : (
        <QueryBoundary request={picture}>
          {(src) => <img src={src} alt={t('dossier.scan.page', { name: paper.title, page })} />}
        </QueryBoundary>
      )}
    </div>
  )
}
