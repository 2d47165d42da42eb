import { FullscreenOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { useRef, useState } from 'react'
import { getSignInCode } from '#contract/party-life/attendance'
import { CodePicture } from '../../../../shared/CodePicture.tsx'
import { inHalves } from '../../../../shared/digits.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { platformOrigin } from '../../../../shared/origin.ts'

/** Refreshes the code well before it expires. */
const freshMilliseconds = 10_000

/** Shows the rotating QR code that members scan to sign in. No location is recorded. */
export function SignInCode({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const [open, setOpen] = useState(false)
  return (
    <section className="code" aria-labelledby="code">
      <h3 id="code">{t('console.code.title')}</h3>
      {open ? (
        <Code gathering={gathering} onHide={() => setOpen(false)} />
      ) : (
        <>
          <p className="quiet">{t('console.code.note')}</p>
          <Button onClick={() => setOpen(true)}>{t('console.code.show')}</Button>
        </>
      )}
    </section>
  )
}

function Code({ gathering, onHide }: { gathering: Gathering; onHide: () => void }) {
  const t = useT()
  const wall = useRef<HTMLDivElement>(null)
  const params = { organisationId: gathering.organisationId, gatheringId: gathering.id }
  const request = useOperation(getSignInCode, { params }, { refetchInterval: freshMilliseconds })
  return (
    <QueryBoundary asked={request}>
      {(code) => (
        <>
          <div className="code-wall" ref={wall}>
            <b>{gathering.title}</b>
            <CodePicture text={new URL(code.url, platformOrigin()).href} label={t('console.code.title')} />
            <span>{t('console.code.scan')}</span>
            <span>
              {t('console.code.orType')} <b className="digits">{inHalves(code.digits)}</b>
            </span>
          </div>
          <div className="buttons">
            <Button icon={<FullscreenOutlined aria-hidden />} onClick={() => void wall.current?.requestFullscreen()}>
              {t('console.code.enlarge')}
            </Button>
            <Button onClick={onHide}>{t('console.code.hide')}</Button>
          </div>
        </>
      )}
    </QueryBoundary>
  )
}
