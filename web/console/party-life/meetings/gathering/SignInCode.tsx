import { FullscreenOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { useRef, useState } from 'react'
import { getSignInCode } from '#contract/party-life/attendance'
import { QrCodeImage } from '../../../../shared/QrCodeImage.tsx'
import { formatSixDigits } from '../../../../shared/digits.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { platformOrigin } from '../../../../shared/origin.ts'

/** Refreshes the code well before it expires. */
const refreshMilliseconds = 10_000

/** Shows the rotating QR code that members scan to sign in. No location is recorded. */
export function SignInCode({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const [open, setOpen] = useState(false)
  return (
    <section className="code" aria-labelledby="code">
      <h3 id="code">{t('console.code.title')}</h3>
      {open ? (
        <RotatingCode gathering={gathering} onHide={() => setOpen(false)} />
      ) : (
        <>
          <p className="quiet">{t('console.code.note')}</p>
          <Button onClick={() => setOpen(true)}>{t('console.code.show')}</Button>
        </>
      )}
    </section>
  )
}

function RotatingCode({ gathering, onHide }: { gathering: Gathering; onHide: () => void }) {
  const t = useT()
  const displayRef = useRef<HTMLDivElement>(null)
  const params = { organisationId: gathering.organisationId, gatheringId: gathering.id }
  const request = useOperation(getSignInCode, { params }, { refetchInterval: refreshMilliseconds })
  return (
    <QueryBoundary request={request}>
      {(code) => (
        <>
          <div className="code-wall" ref={displayRef}>
            <b>{gathering.title}</b>
            <QrCodeImage text={new URL(code.url, platformOrigin()).href} label={t('console.code.title')} />
            <span>{t('console.code.scan')}</span>
            <span>
              {t('console.code.orType')} <b className="digits">{formatSixDigits(code.digits)}</b>
            </span>
          </div>
          <div className="buttons">
            <Button icon={<FullscreenOutlined aria-hidden />} onClick={() => void displayRef.current?.requestFullscreen()}>
              {t('console.code.enlarge')}
            </Button>
            <Button onClick={onHide}>{t('console.code.hide')}</Button>
          </div>
        </>
      )}
    </QueryBoundary>
  )
}
