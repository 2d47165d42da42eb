/** The pass as a QR code, with a new holder proof every ten seconds. Always black on white, in any theme. */
import { useEffect, useState } from 'react'
import { fromBase45, present, qrLevel } from '#pass'
import { QrCodeImage } from '../../../../shared/QrCodeImage.tsx'
import { useT } from '../../../../shared/i18n.ts'
import { platformNow } from './copy.ts'
import { useWakeLock } from '../../../../shared/useWakeLock.ts'

const refreshSeconds = 10
const tickMilliseconds = 1000
/** The prefix before the Base45 payload of a pass copy. */
const prefix = 'YGL1:'

export const decodePassText = (text: string): Uint8Array => fromBase45(text.slice(prefix.length))

interface GeneratedCode {
  text: string
  /** Creation time by the device clock, in epoch milliseconds. */
  at: number
}

interface PassQrCodeProps {
  /** The encoded pass copy, `YGL1:…`. */
  text: string
  privateKey: CryptoKey
  label: string
}

export function PassQrCode({ text, privateKey, label }: PassQrCodeProps) {
  const t = useT()
  useWakeLock()
  const [code, setCode] = useState<GeneratedCode>()
  const [secondsLeft, setSecondsLeft] = useState(refreshSeconds)
  const [broken, setBroken] = useState(false)
  useEffect(() => {
    let generatedAt = Number.NEGATIVE_INFINITY
    let isMounted = true
    const renew = async () => {
      generatedAt = Date.now()
      setSecondsLeft(refreshSeconds)
      try {
        const presented = await present(decodePassText(text), privateKey, platformNow())
        if (isMounted) setCode({ text: presented, at: generatedAt })
      } catch {
        if (isMounted) setBroken(true)
      }
    }
    const tick = () => {
      const age = Math.floor((Date.now() - generatedAt) / 1000)
      // Also renew if the clock was set back.
      if (age >= refreshSeconds || age < 0) void renew()
      else setSecondsLeft(refreshSeconds - age)
    }
    const renewIfVisible = () => {
      if (document.visibilityState === 'visible') void renew()
    }
    void renew()
    const timer = setInterval(tick, tickMilliseconds)
    document.addEventListener('visibilitychange', renewIfVisible)
    return () => {
      isMounted = false
      clearInterval(timer)
      document.removeEventListener('visibilitychange', renewIfVisible)
    }
  }, [text, privateKey])
  if (broken) {
    return (
      <p className="wrong" role="alert">
        {t('mobile.pass.broken')}
      </p>
    )
  }
  return (
    <div className="pass-code">
      <div className="pass-picture" data-pass-code={code === undefined ? '' : String(code.at)}>
        {code !== undefined && <QrCodeImage text={code.text} label={label} level={qrLevel(code.text)} />}
      </div>
      <p className="pass-left">
        <progress value={secondsLeft} max={refreshSeconds} aria-hidden="true" />
        <span>{t('mobile.pass.renews', { count: secondsLeft })}</span>
      </p>
    </div>
  )
}
