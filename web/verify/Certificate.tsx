/**
 * Certificate verification page, opened from a certificate's QR code. The signed data is in the URL fragment and never leaves the device.
 * The page fetches only the issuer's keys and a status list that thousands of certificates share.
 */
import { useEffect, useRef, useState } from 'react'
import { numberInParts } from '#contract/core/cases'
import { getCertificateIssuer } from '#contract/core/certificates'
import type { ReturnsOf } from '#contract/operation'
import { type CertificateContent, certificateIn, type CertificateOutcome, verifyCertificate } from '#pass'
import { Logo } from '../shared/branding.tsx'
import { untilInWords } from '../shared/core/certificates/translations.ts'
import { SiteFooter } from '../shared/siteInfo.tsx'
import { formatDate } from '../shared/dates.ts'
import { dynamicKey, useLanguage, useT } from '../shared/i18n.ts'
import { useLargeText } from '../shared/appearance.ts'
import { VerdictLayout, type Tone } from '../shared/party-life/floating/VerdictCard.tsx'
import { ReadAloud } from './ReadAloud.tsx'
import { Switches } from './Switches.tsx'
import { sendHttpRequest } from '../shared/request.ts'

interface VerificationResult {
  outcome: CertificateOutcome | 'NO_CODE' | 'NOT_IN_FILE' | 'NO_ANSWER'
  content: CertificateContent | null
}

const tones: Record<VerificationResult['outcome'], Tone> = {
  GENUINE: 'good',
  EXPIRED: 'look',
  REPLACED: 'stop',
  TAKEN_BACK: 'stop',
  NOT_OURS: 'stop',
  UNCHECKED: 'again',
  NO_CODE: 'again',
  NOT_IN_FILE: 'again',
  NO_ANSWER: 'again',
}

/** Fetches without credentials and without using a cache. */
async function fetchText(path: string): Promise<string | undefined> {
  try {
    const response = await sendHttpRequest(path, { credentials: 'omit', cache: 'no-store' })
    return response.ok ? await response.text() : undefined
  } catch {
    return undefined
  }
}

const noCodeInFileHash = 'file'
/** Limit in bytes. A certificate PDF has about 50,000. */
const maxFileBytes = 20_000_000

/** Extracts the code from a PDF and verifies it. The file is not uploaded. */
async function readPdf(file: File | undefined): Promise<void> {
  if (file === undefined) return
  const found = file.size > maxFileBytes ? undefined : certificateIn(new Uint8Array(await file.arrayBuffer()))
  window.location.hash = found ?? noCodeInFileHash
}

const handleDrag = (event: DragEvent) => {
  event.preventDefault()
  if (event.type === 'drop') void readPdf(event.dataTransfer?.files[0])
}

async function verifyCode(text: string): Promise<VerificationResult> {
  if (text === '') return { outcome: 'NO_CODE', content: null }
  if (text === noCodeInFileHash) return { outcome: 'NOT_IN_FILE', content: null }
  try {
    const { jwks } = JSON.parse((await fetchText(getCertificateIssuer.path)) ?? '') as ReturnsOf<typeof getCertificateIssuer>
    return await verifyCertificate(text, jwks.keys, (uri) => fetchText(new URL(uri).pathname), new Date())
  } catch {
    return { outcome: 'NO_ANSWER', content: null }
  }
}

export function Certificate() {
  const t = useT()
  const [found, setFound] = useState<VerificationResult>()
  const picker = useRef<HTMLInputElement>(null)
  useEffect(() => {
    // The next scanned code may open in this tab, so never show the previous code's result for it.
    const check = async () => {
      const { hash } = window.location
      setFound(undefined)
      const verdict = await verifyCode(hash.slice(1))
      if (hash === window.location.hash) setFound(verdict)
    }
    const recheck = () => void check()
    recheck()
    window.addEventListener('hashchange', recheck)
    window.addEventListener('dragover', handleDrag)
    window.addEventListener('drop', handleDrag)
    return () => {
      window.removeEventListener('hashchange', recheck)
      window.removeEventListener('dragover', handleDrag)
      window.removeEventListener('drop', handleDrag)
    }
  }, [])
  const title = t('certificates.check.title')
  useEffect(() => {
    document.title = title
  }, [title])
  return (
    <div className="verify-page verify-certificate">
      <header>
        <Logo size={40} />
        <h1>
          {title}
          <small>{t('certificates.check.lead')}</small>
        </h1>
        <Switches />
      </header>
      <main>
        <div role="status">
          {found === undefined ? <p className="card">{t('certificates.check.checking')}</p> : <ResultCard {...found} />}
        </div>
        <button type="button" className="button outline" onClick={() => picker.current?.click()}>
          {t('certificates.check.file')}
        </button>
        <input ref={picker} type="file" accept="application/pdf" hidden onChange={({ target }) => void readPdf(target.files?.[0])} />
        <p className="verify-promises">{t('certificates.check.local')}</p>
        <SiteFooter />
      </main>
    </div>
  )
}

function ResultCard({ outcome, content }: VerificationResult) {
  const t = useT()
  const isLargeText = useLargeText()
  const language = useLanguage()
  const [title = '', sentence = '', next = ''] = ['title', 'sentence', 'next'].map((part) =>
    t(dynamicKey(`certificates.outcomes.${outcome}.${part}`)),
  )
  const day = (moment: Date) => formatDate(moment.toISOString(), language)
  const factsOf = ({ name, office, number, edition, issuedAt, validFrom, expiresAt, ...named }: CertificateContent): [string, string][] => [
    [t('certificates.name'), named.title],
    [t('certificates.holder'), name],
    [t('certificates.office'), office],
    [t('certificates.number'), numberInParts(number)],
    [t('certificates.issued'), day(validFrom)],
    [t('certificates.edition'), edition === 1 ? '' : t('certificates.nth', { n: edition - 1, day: day(issuedAt) })],
    tones[outcome] === 'stop' ? ['', ''] : untilInWords(expiresAt && new Date(expiresAt.getTime() - 1).toISOString(), language),
  ]
  const facts = content === null ? [] : factsOf(content).filter(([, value]) => value !== '')
  const canRetry = outcome === 'NO_ANSWER' || outcome === 'UNCHECKED'
  return (
    <VerdictLayout tone={tones[outcome]} outcome={outcome} title={title} sentence={sentence} next={next} facts={facts}>
      {(canRetry || isLargeText) && (
        <footer>
          {canRetry && (
            <button type="button" className="button outline" onClick={() => window.location.reload()}>
              {t('certificates.check.again')}
            </button>
          )}
          {isLargeText && <ReadAloud text={[title, sentence, next].join('\n')} />}
        </footer>
      )}
    </VerdictLayout>
  )
}
