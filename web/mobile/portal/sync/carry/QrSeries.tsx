/** Displays a series of QR codes for another phone to scan, in a loop or step by step. */
import { useEffect, useState } from 'react'
import { QrCodeImage } from '../../../../shared/QrCodeImage.tsx'
import { useT } from '../../../../shared/i18n.ts'

/** Long enough for a slow camera, and short enough that users can hold the phones still for the whole series. */
const frameMilliseconds = 700

const prefersReducedMotion = () => window.matchMedia('(prefers-reduced-motion: reduce)').matches

interface QrSeriesProps {
  frames: readonly string[]
  label: string
}

export function QrSeries({ frames, label }: QrSeriesProps) {
  const t = useT()
  const [index, setIndex] = useState(0)
  const [running, setRunning] = useState(frames.length > 1 && !prefersReducedMotion())
  useEffect(() => {
    if (!running) return undefined
    const timer = setInterval(() => setIndex((now) => (now + 1) % frames.length), frameMilliseconds)
    return () => clearInterval(timer)
  }, [running, frames.length])
  const step = (by: number) => {
    setRunning(false)
    setIndex((now) => (now + by + frames.length) % frames.length)
  }
  const positionLabel = t('mobile.carry.codeOf', { number: index + 1, total: frames.length })
  return (
    <div className="codes">
      <QrCodeImage text={frames[index] ?? ''} label={`${label} ${positionLabel}`} />
      <p className="codes-place">{positionLabel}</p>
      {frames.length > 1 && (
        <div className="acts">
          <button type="button" className="button outline small" onClick={() => step(-1)}>
            {t('mobile.carry.before')}
          </button>
          <button type="button" className="button outline small" onClick={() => setRunning(!running)}>
            {t(running ? 'mobile.carry.pause' : 'mobile.carry.run')}
          </button>
          <button type="button" className="button outline small" onClick={() => step(1)}>
            {t('mobile.carry.next')}
          </button>
        </div>
      )}
    </div>
  )
}
