import { type ReactElement, useEffect, useRef, useState } from 'react'
import { useT } from '../shared/i18n.ts'
import { type Pixels, project, type View } from './projection.ts'

const size = { width: 800, height: 450 }
/** Keeps the decoded picture within 32 MB. */
const maxSourceWidth = 4096
const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value))

/** Changes of the view, in radians. */
const moves = {
  left: { yaw: -0.4 },
  right: { yaw: 0.4 },
  up: { pitch: 0.25 },
  down: { pitch: -0.25 },
  closer: { fieldOfView: -0.25 },
  wider: { fieldOfView: 0.25 },
} satisfies Record<string, Partial<View>>

const pixelsOf = ({ data, width, height }: ImageData): Pixels => ({ data: new Uint32Array(data.buffer), width, height })

async function decode(src: string): Promise<Pixels> {
  const image = Object.assign(new Image(), { src })
  await image.decode()
  const scale = Math.min(1, maxSourceWidth / image.width)
  const [width, height] = [Math.round(image.width * scale), Math.round(image.height * scale)]
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d', { willReadFrequently: true })
  if (context === null) throw new Error('no canvas')
  context.drawImage(image, 0, 0, width, height)
  return pixelsOf(context.getImageData(0, 0, width, height))
}

/** A 360° picture that the visitor turns by dragging or with buttons. */
export function Panorama({ src, label }: { src: string; label: string }): ReactElement {
  const t = useT()
  const canvas = useRef<HTMLCanvasElement>(null)
  const pointer = useRef({ x: 0, y: 0 })
  const [source, setSource] = useState<Pixels | 'failed'>()
  const [view, setView] = useState<View>({ yaw: 0, pitch: 0, fieldOfView: 1.6 })
  useEffect(() => void decode(src).then(setSource, () => setSource('failed')), [src])
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      if (typeof source !== 'object') return
      const image = new ImageData(size.width, size.height)
      project(source, pixelsOf(image), view)
      canvas.current?.getContext('2d')?.putImageData(image, 0, 0)
    })
    return () => cancelAnimationFrame(frame)
  }, [source, view])
  const move = ({ yaw = 0, pitch = 0, fieldOfView = 0 }: Partial<View>) =>
    setView((now) => ({
      yaw: now.yaw + yaw,
      pitch: clamp(now.pitch + pitch, -1.4, 1.4),
      fieldOfView: clamp(now.fieldOfView + fieldOfView, 0.6, 2.1),
    }))
  if (source === 'failed') return <p className="inset">{t('halls.unavailable')}</p>
  return (
    <div className="hall-panorama stack">
      <canvas
        ref={canvas}
        {...size}
        role="img"
        aria-label={label}
        aria-busy={source === undefined}
        onPointerDown={({ clientX: x, clientY: y, currentTarget, pointerId }) => {
          pointer.current = { x, y }
          currentTarget.setPointerCapture(pointerId)
        }}
        onPointerMove={({ clientX: x, clientY: y, currentTarget, pointerId }) => {
          if (!currentTarget.hasPointerCapture(pointerId)) return
          const radiansPerPixel = view.fieldOfView / currentTarget.clientWidth
          move({ yaw: (pointer.current.x - x) * radiansPerPixel, pitch: (y - pointer.current.y) * radiansPerPixel })
          pointer.current = { x, y }
        }}
      />
      <p>
        {(Object.keys(moves) as (keyof typeof moves)[]).map((name) => (
          <button key={name} type="button" className="button outline small" onClick={() => move(moves[name])}>
            {t(`halls.move.${name}`)}
          </button>
        ))}
      </p>
    </div>
  )
}
