/** 添加到桌面: the browser's install dialog where it offers one, and otherwise the steps for this browser. */
import { type ReactElement, useEffect, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { canStartOffline } from '../../../shared/inAppBrowser.ts'
import { Page } from '../../ui/Page.tsx'
import { chooseInstallGuide } from './installGuide.ts'
import { installState } from './installPrompt.ts'
import './translations.ts'

const installEvents = ['beforeinstallprompt', 'appinstalled']

export function InstallPage(): ReactElement {
  const t = useT()
  const [{ offer, isInstalled }, setState] = useState({ ...installState })
  useEffect(() => {
    const update = () => setState({ ...installState })
    for (const name of installEvents) window.addEventListener(name, update)
    return () => installEvents.forEach((name) => window.removeEventListener(name, update))
  }, [])

  function install(): void {
    // An offer works once. If the user declines, the steps remain.
    offer?.prompt().catch(() => {})
    installState.offer = undefined
    setState({ ...installState })
  }

  return (
    <Page title={t('install.title')} back="/me">
      {isInstalled || matchMedia('(display-mode: standalone)').matches ? (
        <p className="card ok-edge" role="status">
          {t('install.installed')}
        </p>
      ) : (
        <>
          <section className="card">
            <img src="/icon.svg" alt="" width={56} height={56} />
            <p>{t(canStartOffline() ? 'install.benefitOffline' : 'install.benefit')}</p>
            {offer && (
              <button type="button" className="button wide" onClick={install}>
                {t('install.title')}
              </button>
            )}
          </section>
          {offer === undefined && <Steps />}
        </>
      )}
    </Page>
  )
}

function Steps(): ReactElement {
  const t = useT()
  const guide = chooseInstallGuide(navigator.userAgent, navigator.maxTouchPoints)
  return (
    <section>
      <h2>{t(`install.${guide}.name`)}</h2>
      <ol className="agenda points card">
        {t(`install.${guide}.steps`)
          .split('\n')
          .map((step) => (
            <li key={step}>{step}</li>
          ))}
      </ol>
      {guide !== 'desktop' && (
        <p className="note">{t(guide === 'android' || guide === 'chrome' ? 'install.permission' : 'install.signInAgain')}</p>
      )}
    </section>
  )
}
