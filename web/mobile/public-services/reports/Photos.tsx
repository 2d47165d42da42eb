/** Takes or selects photos, and lets the user paint over people or details that must stay hidden. */
import { useMutation } from '@tanstack/react-query'
import { type ChangeEvent, type PointerEvent, useEffect, useRef, useState } from 'react'
import { mostPhotos } from '#contract/public-services/reports'

import { useT } from '../../../shared/i18n.ts'

import { Icon } from '../../ui/Icon.tsx'
import { BottomSheet } from '../../ui/Sheet.tsx'
import { draw, shotOf, take } from './photo.ts'
import type { Shot } from './reportStore.ts'

interface PhotosProps {
  photos: readonly Shot[]
  onChange: (photos: Shot[]) => void
}

/** Returns a `ref` callback that loads a local blob into an image or audio element. */
export const showing = (blob: Blob) => (element: HTMLImageElement | HTMLAudioElement | null) => {
  if (element === null || element.src !== '') return
  element.src = URL.createObjectURL(blob)
  element.addEventListener('load', () => URL.revokeObjectURL(element.src))
}

export function Photos({ photos, onChange }: PhotosProps) {
  const t = useT()
  const [covering, setCovering] = useState<Shot>()
  const [wrong, setWrong] = useState<string>()

  // Track the latest props, because the user keeps typing while a large photo is processed.
  const now = useRef({ photos, onChange })
  useEffect(() => {
    now.current = { photos, onChange }
  })
  // Run as a mutation, so that submit buttons wait for it (`useSending`).
  const { mutate: add, isPending: busy } = useMutation({ mutationFn: read })
  function chosen({ target }: ChangeEvent<HTMLInputElement>) {
    add([...(target.files ?? [])])
    target.value = ''
  }
  async function read(files: readonly File[]) {
    const room = mostPhotos - photos.length
    setWrong(files.length > room ? t('reports.photos.most', { most: mostPhotos }) : undefined)

    const taken = []
    for (const file of files.slice(0, room)) {
      try {
        taken.push(await take(file))
      } catch {
        setWrong(t('reports.photos.unreadable', { name: file.name }))
      }
    }

    now.current.onChange([...now.current.photos, ...taken])
  }
  return (
    <>
      <ul className="shots">
        {photos.map((shot, n) => (
          <li key={shot.id}>
            <img ref={showing(shot.blob)} alt={t('reports.photos.one', { n: n + 1 })} />
            <div className="apart">
              <button type="button" className="text" onClick={() => setCovering(shot)}>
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
              <input type="file" accept="image/*" capture="environment" disabled={busy} onChange={chosen} />
            </label>
            <label className="from-album file-choice">
              {t('reports.photos.choose')}
              <input type="file" accept="image/*" multiple disabled={busy} onChange={chosen} />
            </label>
          </li>
        )}
      </ul>
      {photos.length > 0 && <p className="note">{t('reports.photos.hint')}</p>}
      {wrong !== undefined && (
        <p className="wrong" role="alert">
          {wrong}
        </p>
      )}
      {covering !== undefined && (
        <Brush
          shot={covering}
          onDone={(covered) => {
            onChange(photos.map((one) => (one.id === covering.id ? { ...one, ...covered } : one)))
            setCovering(undefined)
          }}
        />
      )}
    </>
  )
}

/** Redaction editor. Uses solid paint because a blur can be reversed. Closing the sheet in any way keeps the changes. */
function Brush({ shot, onDone }: { shot: Shot; onDone: (covered: Shot) => void }) {
  const t = useT()
  const canvas = useRef<HTMLCanvasElement>(null)
  const drawn = useRef<Promise<void>>(undefined)
  useEffect(() => {
    if (canvas.current !== null) drawn.current = draw(shot.blob, canvas.current)
  }, [shot])
  function paint({ currentTarget: sheet, clientX, clientY, type, buttons }: PointerEvent<HTMLCanvasElement>) {
    const pen = sheet.getContext('2d')
    if (pen === null || buttons === 0) return
    const { left, top, width } = sheet.getBoundingClientRect()
    const scale = sheet.width / width
    const [x, y] = [(clientX - left) * scale, (clientY - top) * scale]
    Object.assign(pen, { lineWidth: 36 * scale, lineCap: 'round', lineJoin: 'round', strokeStyle: '#4a5652' })
    if (type === 'pointerdown') {
      pen.beginPath()
      pen.moveTo(x - 1, y)
    }
    pen.lineTo(x, y)
    pen.stroke()
  }
  async function finish() {
    await drawn.current
    if (canvas.current !== null) onDone(await shotOf(canvas.current))
  }
  return (
    <BottomSheet title={t('reports.photos.cover')} onClose={() => void finish()}>
      <p>{t('reports.photos.how')}</p>
      <canvas ref={canvas} className="brush" onPointerDown={paint} onPointerMove={paint} />
      <div className="acts">
        <button type="button" className="button outline" onClick={() => void (canvas.current && draw(shot.blob, canvas.current))}>
          {t('reports.photos.anew')}
        </button>
        <button type="button" className="button" onClick={() => void finish()}>
          {t('reports.photos.covered')}
        </button>
      </div>
    </BottomSheet>
  )
}
