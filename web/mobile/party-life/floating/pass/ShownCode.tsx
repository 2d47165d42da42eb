/** The pass as a QR code, with a new holder proof every ten seconds. Always black on white, in any theme. */
import { useEffect, useState } from 'react'
import { fromBase45, present, qrLevel } from '#pass'
import { CodePicture } from '../../../../shared/CodePicture.tsx'
import { useT } from '../../../../shared/i18n.ts'
import { platformNow } from './copy.ts'
import { useAwake } from '../../../../shared/useAwake.ts'

const freshSeconds = 10
const tickMilliseconds = 1000
/** The prefix before the Base45 payload of a pass copy. */
const mark = 'YGL1:'

export const bytesOf = (text: string): Uint8Array => fromBase45(text.slice(mark.length))

interface Shown {
  text: string
  /** Creation time by the device clock, in epoch milliseconds. */
  at: number
}

interface ShownCodeProps {
  /** The encoded pass copy, `YGL1:…`. */
  text: string
  privateKey: CryptoKey
  label: string
}

export function ShownCode({ text, privateKey, label }: ShownCodeProps) {
  const t = useT()
  useAwake()
  const [shown, setShown] = useState<Shown>()
  const [left, setLeft] = useState(freshSeconds)
  const [broken, setBroken] = useState(false)
  useEffect(() => {
    let made = Number.NEGATIVE_INFINITY
    let open = true
    const renew = async () => {
      made = Date.now()
      setLeft(freshSeconds)
      try {
        const presented = await present(bytesOf(text), privateKey, platformNow())
        if (open) setShown({ text: presented, at: made })
      } catch {
        if (open) setBroken(true)
      }
    }
    const tick = () => {
      const age = Math.floor((Date.now() - made) / 1000)
      // Also renew if the clock was set back.
      if (age >= freshSeconds || age < 0) void renew()
      else setLeft(freshSeconds - age)
    }
    const look = () => {
      if (document.visibilityState === 'visible') void renew()
    }
    void renew()
    const timer = setInterval(tick, tickMilliseconds)
    document.addEventListener('visibilitychange', look)
    return () => {
      open = false
      clearInterval(timer)
      document.removeEventListener('visibilitychange', look)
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
      <div className="pass-picture" data-pass-code={shown === undefined ? '' : String(shown.at)}>
        {shown !== undefined && <CodePicture text={shown.text} label={label} level={qrLevel(shown.text)} />}
      </div>
      <p className="pass-left">
        <progress value={left} max={freshSeconds} aria-hidden="true" />
        <span>{t('mobile.pass.renews', { count: left })}</span>
      </p>
    </div>
  )
}
