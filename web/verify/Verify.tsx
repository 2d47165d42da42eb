/**
 * Pass verification page for door staff. Reads a pass from the camera, an image, text or a handheld scanner. Needs no account and works
 * offline. The result stays in memory only while it is displayed.
 */
import { useEffect, useRef, useState } from 'react'
import { type Verdict, verify } from '#pass'
import { Logo } from '../shared/branding.tsx'
import { SearchForm } from '../shared/form/SearchForm.tsx'
import { useLocalize, useT } from '../shared/i18n.ts'
import { useLargeText } from '../shared/appearance.ts'
import { useTrust } from '../shared/party-life/floating/trust.ts'
import { VerdictCard } from '../shared/party-life/floating/VerdictCard.tsx'
import { SiteFooter } from '../shared/siteInfo.tsx'
import { ReadAloud } from './ReadAloud.tsx'
import { Camera } from '../shared/code/Camera.tsx'
import { TrustListStatus } from './TrustListStatus.tsx'
import { type QrScanResult, scanQrImage } from '../shared/code/scanQrImage.ts'
import { Switches } from './Switches.tsx'
import { useScanner } from './useScanner.ts'

/** Vibration patterns, so that staff can keep looking at the guest: one pulse for accepted, two for "check the screen". */
const vibrationPatterns = { yes: [80], look: [60, 60, 60] } as const

export function Verify() {
  const t = useT()
  const localize = useLocalize()
  const isLargeText = useLargeText()
  const trustState = useTrust()
  const [verdict, setVerdict] = useState<Verdict | null>(null)
  const [scanning, setScanning] = useState(false)
  const [typed, setTyped] = useState('')
  const [imageError, setImageError] = useState<Exclude<QrScanResult, object> | null>(null)
  /** The last scanned text, so that a code held in front of the camera is verified only once. */
  const lastScanned = useRef('')
  const result = useRef<HTMLDivElement>(null)
  const { trust } = trustState

  async function verifyText(text: string) {
    setImageError(null)
    if (trust === null) return
    const found = await verify(text, trust, new Date())
    setVerdict(found)
    // Some devices cannot vibrate, and browsers block it before the first touch.
    navigator.vibrate?.([...vibrationPatterns[found.accepted ? 'yes' : 'look']])
  }
  function handleScan(text: string) {
    if (text === lastScanned.current) return
    lastScanned.current = text
    void verifyText(text)
  }
  function clear() {
    lastScanned.current = ''
    setVerdict(null)
    setTyped('')
    setImageError(null)
  }
  useScanner((text) => void verifyText(text))
  useEffect(() => {
    if (verdict !== null) result.current?.scrollIntoView({ block: 'nearest' })
  }, [verdict])

  async function handleImage(file: File | undefined) {
    if (file === undefined) return
    setVerdict(null)
    const picture = await scanQrImage(file)
    if (typeof picture === 'string') setImageError(picture)
    else await verifyText(picture.text)
  }
  const canCheck = trust !== null && typed.trim() !== ''
  function submit() {
    void verifyText(typed)
    setTyped('')
  }

  return (
    <div className="verify-page">
      <header>
        <Logo size={40} />
        <h1>
          {t('verify.title')}
          <small>{t('verify.lead')}</small>
        </h1>
        <Switches />
      </header>
      <main data-answered={verdict !== null || undefined}>
        <TrustListStatus {...trustState} />
        <div className="verify-ways">
          {scanning ? (
            <section className="scanning">
              <Camera
                words={{
                  name: t('verify.camera'),
                  ASKING: t('verify.cameraAsking'),
                  DENIED: t('verify.cameraDenied'),
                  NONE: t('verify.cameraNone'),
                  BUSY: t('verify.cameraBusy'),
                }}
                onText={handleScan}
              />
              <p className="aim">{t('verify.aim')}</p>
              <button type="button" className="button outline" onClick={() => setScanning(false)}>
                {t('verify.stop')}
              </button>
            </section>
          ) : (
            <button type="button" className="button scan" disabled={trust === null} onClick={() => setScanning(true)}>
              <CodeIcon />
              {t(verdict === null ? 'verify.scan' : 'verify.scanAgain')}
            </button>
          )}
          <section className="otherwise">
            <label className="button outline file-choice">
              {t('verify.picture')}
              <input
                type="file"
                accept="image/*"
                disabled={trust === null}
                onChange={({ currentTarget }) => {
                  void handleImage(currentTarget.files?.[0])
                  currentTarget.value = ''
                }}
              />
            </label>
            <SearchForm ready={canCheck} onSend={submit}>
              <label htmlFor="typed">{t('verify.typed')}</label>
              <div>
                <input
                  id="typed"
                  value={typed}
                  autoComplete="off"
                  autoCapitalize="characters"
                  spellCheck={false}
                  aria-describedby="typed-help"
                  onChange={({ currentTarget }) => setTyped(currentTarget.value)}
                />
                <button type="submit" className="button outline" disabled={!canCheck}>
                  {t('verify.check')}
                </button>
              </div>
              <small id="typed-help">{t('verify.typedHelp')}</small>
            </SearchForm>
          </section>
        </div>
        <div className="verify-result" ref={result} aria-live="assertive" role="status">
          {imageError !== null && (
            <p className="card trouble">{t(imageError === 'NOTHING' ? 'verify.pictureNothing' : 'verify.pictureBroken')}</p>
          )}
          {verdict !== null && (
            <VerdictCard verdict={verdict}>
              <button type="button" className="button outline" onClick={clear}>
                {t('verify.clear')}
              </button>
              {isLargeText && (
                <ReadAloud key={verdict.outcome} text={[verdict.title, verdict.sentence, verdict.next].map(localize).join('\n')} />
              )}
            </VerdictCard>
          )}
        </div>
        {verdict === null && (
          <section className="verify-promises">
            <h2>{t('verify.without.title')}</h2>
            <ul className="points">
              <li>{t('verify.without.local')}</li>
              <li>{t('verify.without.nothing')}</li>
              <li>{t('verify.without.offline')}</li>
              <li>{t('verify.without.person')}</li>
            </ul>
          </section>
        )}
        <SiteFooter />
      </main>
    </div>
  )
}

function CodeIcon() {
  return (
    <svg viewBox="0 0 24 24" width="28" height="28" aria-hidden="true" focusable="false">
      <path
        d="M3.5 8V3.5H8m8 0h4.5V8m0 8v4.5H16m-8 0H3.5V16M7.5 7.5h3.4v3.4H7.5zm5.6 0h3.4v3.4h-3.4zm-5.6 5.6h3.4v3.4H7.5zm5.6 0h1.4v1.4h-1.4zm2 2h1.4v1.4h-1.4z"
        fill="none"
        stroke="currentColor"
        strokeWidth="1.7"
        strokeLinecap="round"
        strokeLinejoin="round"
      />
    </svg>
  )
}
