/** Scans a series of QR codes from another phone. Shows progress, missing frames and errors. */
import { useRef, useState } from 'react'
import { useT } from '../../../../shared/i18n.ts'
import { type FrameKind, FrameAssembler, shortPackageId, type FrameScanResult } from '../../../../shared/package/frames.ts'
import { Camera } from '../../../../shared/code/Camera.tsx'
import { useCameraLabels } from './useCameraLabels.ts'

/** List the missing frame numbers only if there are at most this many. */
const maxListedFrames = 6

type ScanError = Exclude<FrameScanResult, 'NEW' | 'AGAIN'> | 'OTHER_KIND' | 'NOT_WHOLE'

interface QrSeriesScannerProps {
  wants: FrameKind
  onWhole: (packageId: string, whole: string) => void
  onClose: () => void
}

export function QrSeriesScanner({ wants, onWhole, onClose }: QrSeriesScannerProps) {
  const t = useT()
  const cameraWords = useCameraLabels()
  const series = useRef(new FrameAssembler())
  const [{ have, total, missing, packageId }, setProgress] = useState(getProgress(new FrameAssembler()))
  const [scanError, setScanError] = useState<ScanError | null>(null)

  function restart() {
    series.current = new FrameAssembler()
    setProgress(getProgress(series.current))
  }

  function handleFrame(text: string) {
    const result = series.current.take(text)
    if (result === 'AGAIN') return
    if (result !== 'NEW') return setScanError(result)
    if (series.current.kind !== wants) {
      restart()
      return setScanError('OTHER_KIND')
    }
    setScanError(null)
    const progress = getProgress(series.current)
    setProgress(progress)
    if (progress.missing.length > 0) return
    const { whole } = series.current
    if (whole !== undefined && progress.packageId !== undefined) return onWhole(progress.packageId, whole)
    restart()
    setScanError('NOT_WHOLE')
  }

  return (
    <section className="card">
      <Camera words={cameraWords} onText={handleFrame} />
      <p className="lead" role="status">
        {total === 0 ? t('mobile.carry.aim') : t('mobile.carry.readOf', { have, total })}
      </p>
      {total > 0 && (
        <>
          <progress value={have} max={total} aria-label={t('mobile.carry.readOf', { have, total })} />
          <p className="quiet">
            {packageId !== undefined && t('mobile.carry.packageName', { name: shortPackageId(packageId) })}
            {missing.length > 0 && have > 0 && missing.length <= maxListedFrames && (
              <> · {t('mobile.carry.missing', { numbers: missing.join(t('mobile.carry.and')) })}</>
            )}
          </p>
        </>
      )}
      {scanError !== null && (
        <p className="wrong" role="alert">
          {t(`mobile.carry.trouble.${scanError}`)}
        </p>
      )}
      <div className="acts">
        {total > 0 && (
          <button type="button" className="button outline small" onClick={restart}>
            {t('mobile.carry.again')}
          </button>
        )}
        <button type="button" className="button outline small" onClick={onClose}>
          {t('mobile.carry.stop')}
        </button>
      </div>
    </section>
  )
}

const getProgress = ({ have, total, missing, packageId }: FrameAssembler) => ({ have, total, missing, packageId })
