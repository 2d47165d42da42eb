/** Chapters with a file. They use the download if there is one, and the network otherwise. */
import { type ReactElement, useEffect, useState } from 'react'
import { getPartFile, type Part } from '#contract/party-life/study'
import { buildApiUrl, currentPostId } from '../../../shared/client.ts'
import { deviceId } from '../../../shared/device.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { useT } from '../../../shared/i18n.ts'
import { Zoomable } from '../../../shared/media/document/Zoomable.tsx'
import { toFileSource } from '../../../shared/media/player/localSource.ts'
import { MediaPlayer, Player } from '../../../shared/media/player/Player.tsx'
import { loadPosition, savePosition } from '../../../shared/media/player/positions.ts'
import { Loading } from '../../../shared/states.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { useLearnerState } from './learnerState.ts'

/** Returns an object URL for a file: undefined while it loads, and null if there is none. */
function useBlobUrl(id: string, load: (id: string) => Promise<Blob | undefined>): string | null | undefined {
  const [loaded, setLoaded] = useState<{ id: string; url: string | null }>()
  useEffect(() => {
    let isCurrent = true
    const url = load(id).then(
      (blob) => (blob === undefined ? null : URL.createObjectURL(blob)),
      () => null,
    )
    void url.then((value) => isCurrent && setLoaded({ id, url: value }))
    return () => {
      isCurrent = false
      void url.then((value) => value !== null && URL.revokeObjectURL(value))
    }
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `load` is a new function on every render
  }, [id])
  return loaded?.id === id ? loaded.url : undefined
}

interface MediaChapterProps {
  packId: string
  part: Part
  findFile: (id: string) => Promise<Blob | undefined>
}

export function MediaChapter({ packId, part, findFile }: MediaChapterProps): ReactElement {
  const localUrl = useBlobUrl(part.id, findFile)
  const { title, assetId, captions } = part
  if (localUrl === undefined) return <Loading />
  if (localUrl === null && assetId !== null) return <MediaPlayer assetId={assetId} />
  const id = assetId ?? part.id
  // A media element cannot send headers.
  const url =
    localUrl ?? buildApiUrl(getPartFile, { params: { packId, partId: part.id }, query: { device: deviceId(), post: currentPostId() } })
  return (
    <Player
      source={toFileSource({ id, title, captions, kind: part.kind === 'AUDIO' ? 'AUDIO' : 'VIDEO' }, url)}
      startAt={loadPosition(id, Infinity)}
      onTime={(seconds) => savePosition(id, seconds)}
      onEnded={() => savePosition(id, 0)}
    />
  )
}

/** Shows a document page by page, or a picture. A PDF from before pages were made is saved for another app to open. */
export function DocumentChapter({ part, loadFile }: { part: Part; loadFile: (id: string) => Promise<Blob> }): ReactElement {
  const t = useT()
  const [{ pages: positions }, update] = useLearnerState()
  const isPdf = part.mediaType === 'application/pdf'
  const pages = isPdf ? part.attachments : [{ id: part.id, text: '' }]
  const index = Math.min(positions[part.id] ?? 0, pages.length - 1)
  const page = pages[index]
  const url = useBlobUrl(page?.id ?? '', (id) => (id === '' ? Promise.resolve(undefined) : loadFile(id)))
  const saving = useFileDownload(async (id: string) => new File([await loadFile(id)], `${part.title}.pdf`, { type: part.mediaType }))
  const turn = (by: number, label: string) => (
    <button
      type="button"
      className="button outline small"
      disabled={pages[index + by] === undefined}
      onClick={() => update((state) => ({ pages: { ...state.pages, [part.id]: index + by } }))}
    >
      {label}
    </button>
  )
  return (
    <section className="card" aria-label={part.title}>
      {pages.length > 1 && (
        <div className="page-turner">
          {turn(-1, t('course.previousPage'))}
          <span role="status">{`${index + 1} / ${pages.length}`}</span>
          {turn(1, t('course.nextPage'))}
        </div>
      )}
      {page !== undefined && (url === null ? <p>{t('course.needsNetwork')}</p> : <Zoomable src={url} alt={page.text || part.title} />)}
      {isPdf && (
        <button type="button" className="text" disabled={saving.taking !== undefined} onClick={() => saving.take(part.id)}>
          {t('course.savePdf')}
        </button>
      )}
      <ErrorMessage problem={saving.problem} />
    </section>
  )
}
