/** Shows new recovery codes, which the server cannot show again. */
import type { ReactElement } from 'react'
import { saveToDownloads } from '../../../download.ts'
import { useT } from '../../../i18n.ts'
import { usePrintArea } from '../../../print.ts'
import { findHostApp } from '../../../inAppBrowser.ts'
import { useSession } from '../../../sessionContext.ts'

export function RecoveryCodes({ codes, onSaved }: { codes: readonly string[]; onSaved: () => void }): ReactElement {
  const t = useT()
  const [areaRef, printArea] = usePrintArea()
  const title = t('staffSignIn.codes.owner', { name: useSession().me.name })
  const download = (): void => saveToDownloads(new File([[title, ...codes].join('\r\n')], `${title}.txt`, { type: 'text/plain' }))
  return (
    <>
      <p>{t('staffSignIn.codes.hint')}</p>
      <div ref={areaRef} className="inset recovery-codes">
        <small>{title}</small>
        <ul>
          {codes.map((code) => (
            <li key={code}>
              <code>{code}</code>
            </li>
          ))}
        </ul>
      </div>
      {/* An in-app browser cannot print, and downloads through a link on the server, where the codes must not be stored. */}
      {findHostApp() === undefined && (
        <div className="buttons">
          <button type="button" className="button outline" onClick={download}>
            {t('staffSignIn.codes.download')}
          </button>
          <button type="button" className="button outline" onClick={printArea}>
            {t('staffSignIn.codes.print')}
          </button>
        </div>
      )}
      <button type="button" className="button" onClick={onSaved}>
        {t('staffSignIn.codes.done')}
      </button>
    </>
  )
}
