/** Takes or selects photos, and lets the user paint over people or details that must stay hidden. */
import { useMutation } from '@tanstack/react-query'
import { type ChangeEvent, type PointerEvent, useEffect, useRef, useState } from 'react'
import { mostPhotos } from '#contract/public-services/reports'

import { useT } from '../../../shared/i18n.ts'

import { Icon } from '../../ui/Icon.tsx'
import { BottomSheet } from '../../ui/BottomSheet.tsx'
import { drawScaled } from '../../ui/photoCanvas.ts'
import { encodeCanvas, processPhoto } from './photo.ts'
import type { ReportMedia } from './reportStore.ts'

interface PhotosProps {
  photos: readonly ReportMedia[]
  onChange: (photos: ReportMedia[]) => void
}

/** Returns a `ref` callback that loads a local blob into an image or audio element. */
export const blobSourceRef = (blob: Blob) => (element: HTMLImageElement | HTMLAudioElement | null) => {
  if (element === null || element.src !== '') return
  element.src = URL.createObjectURL(blob)
  element.addEventListener('load', () => URL.revokeObjectURL(element.src))
}

export function Photos({ photos, onChange }: PhotosProps) {
  const t = useT()
  const [redacting, setRedacting] = useState<ReportMedia>()
  const [errorText, setErrorText] = useState<string>()

  // Track the latest props, because the user keeps typing while a large photo is processed.
  const latestProps = useRef({ photos, onChange })
  useEffect(() => {
    latestProps.current = { photos, onChange }
  })
  // Run as a mutation, so that submit buttons wait for it (`useIsSaving`).
  const { mutate: add, isPending: busy } = useMutation({ mutationFn: read })
  function handleFiles({ target }: ChangeEvent<HTMLInputElement>) {
    add([...(target.files ?? [])])
    target.value = ''
  }
  async function read(files: readonly File[]) {
    const remaining = mostPhotos - photos.length
    setErrorText(files.length > remaining ? t('reports.photos.most', { most: mostPhotos }) : undefined)

    const taken = []
    for (const file of files.slice(0, remaining)) {
      try {
        taken.push(await processPhoto(file))
      } catch {
        setErrorText(t('reports.photos.unreadable', { name: file.name }))
      }
    }

    latestProps.current.onChange([...latestProps.current.photos, ...taken])
  }
  return (
    <>
      <ul className="shots">
        {photos.map((shot, n) => (
          <li key={shot.id}>
            <img ref={blobSourceRef(shot.blob)} alt={t('reports.photos.one', { n: n + 1 })} />
            <div className="apart">
              <button type="button" className="text" onClick={() => setRedacting(shot)}>
                {t('reports.photos.cover')}
              </button>
              <button type="button" className="text quiet" onClick={() => onChange(photos.filter((one) => one !== shot))}>
                {t('reports.remove')}
              </button>
            </div>
          </li>
        ))}
        {photos.length < mostPhotos && (
          <li>
            <label className="shutter file-choice">
              <Icon name="camera" />
              {t(busy ? 'shared.loading' : photos.length === 0 ? 'reports.photos.take' : 'reports.photos.more')}
              <input type="file" accept="image/*" capture="environment" disabled={busy} onChange={handleFiles} />
            </label>
            <label className="from-album file-choice">
              {t('reports.photos.choose')}
              <input type="file" accept="image/*" multiple disabled={busy} onChange={handleFiles} />
            </label>
          </li>
        )}
      </ul>
      {photos.length > 0 && <p className="note">{t('reports.photos.hint')}</p>}
      {errorText !== undefined && (
        <p className="wrong" role="alert">
          {errorText}
        </p>
      )}
      {redacting !== undefined && (
        <RedactionSheet
          shot={redacting}
          onDone={(covered) => {
            onChange(photos.map((one) => (one.id === redacting.id ? { ...one, ...covered } : one)))
            setRedacting(undefined)
          }}
        />
      )}
    </>
  )
}

/** A picture with these proportions would be too small to read if it were shown whole. */
function findLongShape({ width, height }: HTMLCanvasElement): 'tall' | 'wide' | undefined {
  if (height > 2 * width) return 'tall'
  return width > 2 * height ? 'wide' : undefined
}

/** Redaction editor. Uses solid paint because a blur can be reversed. Closing the sheet in any way keeps the changes. */
function RedactionSheet({ shot, onDone }: { shot: ReportMedia; onDone: (covered: ReportMedia) => void }) {
  const t = useT()
  const canvas = useRef<HTMLCanvasElement>(null)
  const drawn = useRef<Promise<void>>(undefined)
  const [shape, setShape] = useState<'tall' | 'wide'>()
  useEffect(() => {
    const element = canvas.current
    if (element !== null) drawn.current = drawScaled(shot.blob, element).then(() => setShape(findLongShape(element)))
  }, [shot])
  /** A finger on the picture paints, so a slider moves it. */
  function move(percent: number) {
    const frame = canvas.current?.parentElement
    frame?.scrollTo(((frame.scrollWidth - frame.clientWidth) * percent) / 100, ((frame.scrollHeight - frame.clientHeight) * percent) / 100)
  }
  function paint({ currentTarget: element, clientX, clientY, type, buttons }: PointerEvent<HTMLCanvasElement>) {
    const context = element.getContext('2d')
    if (context === null || buttons === 0) return
    const { left, top, width } = element.getBoundingClientRect()
    const scale = element.width / width
    const [x, y] = [(clientX - left) * scale, (clientY - top) * scale]
    Object.assign(context, { lineWidth: 36 * scale, lineCap: 'round', lineJoin: 'round', strokeStyle: '#4a5652' })
    if (type === 'pointerdown') {
      context.beginPath()
      context.moveTo(x - 1, y)
    }
    context.lineTo(x, y)
    context.stroke()
  }
  async function finish() {
    await drawn.current
    if (canvas.current !== null) onDone(await encodeCanvas(canvas.current))
  }
  return (
    <BottomSheet title={t('reports.photos.cover')} onClose={() => void finish()}>
      <p>{t('reports.photos.how')}</p>
      <div className="brush-frame" data-shape={shape}>
        <canvas ref={canvas} className="brush" onPointerDown={paint} onPointerMove={paint} />
      </div>
      {shape !== undefined && (
        <label className="brush-slider">
          {t('reports.photos.move')}
          <input type="range" step="any" defaultValue={0} onChange={({ target }) => move(target.valueAsNumber)} />
        </label>
      )}
      <div className="acts">
        <button type="button" className="button outline" onClick={() => void (canvas.current && drawScaled(shot.blob, canvas.current))}>
          {t('reports.photos.anew')}
        </button>
        <button type="button" className="button" onClick={() => void finish()}>
          {t('reports.photos.covered')}
        </button>
      </div>
    </BottomSheet>
  )
}
