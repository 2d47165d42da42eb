/**
 * Carrier page (替人带): receives offline packages from other phones, uploads them when online, and displays the receipts for their owners
 * to scan.
 */
import { type ChangeEvent, useState } from 'react'
import { Link } from 'wouter'
import { Problem } from '../../../../shared/client.ts'
import { formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { splitIntoFrames, shortPackageId } from '../../../../shared/package/frames.ts'
import { packageIdOf } from '../../../../shared/package/encryption.ts'
import { Empty, Loading } from '../../../../shared/states.tsx'
import { Page } from '../../../ui/Page.tsx'
import { QrSeries } from './QrSeries.tsx'
import { uploadPackage } from '../../../../shared/package/prepare.ts'
import { QrSeriesScanner } from './QrSeriesScanner.tsx'
import { addCarriedPackage, type CarriedPackage, deleteCarriedPackage } from '../../../../shared/package/store.ts'
import { useRelayedPackages, useRefreshPackages } from './useStore.ts'
import './carry.css'

export function RelayPackagesPage() {
  const t = useT()
  const carried = useRelayedPackages()
  const refresh = useRefreshPackages()
  const [reading, setReading] = useState(false)
  const [errorText, setErrorText] = useState('')

  async function receivePackage(packageId: string, sealed: string) {
    setReading(false)
    setErrorText('')
    await addCarriedPackage(packageId, sealed)
    await refresh()
  }

  async function open({ target }: ChangeEvent<HTMLInputElement>) {
    setErrorText('')
    for (const file of target.files ?? []) {
      const sealed = (await file.text()).trim()
      const packageId = packageIdOf(sealed)
      if (packageId === undefined) setErrorText(t('mobile.carry.notAPackage', { name: file.name }))
      else await receivePackage(packageId, sealed)
    }
    target.value = ''
  }

  return (
    <Page title={t('mobile.carry.othersTitle')} back="/me">
      {reading ? (
        <QrSeriesScanner wants="PACKAGE" onWhole={(id, payload) => void receivePackage(id, payload)} onClose={() => setReading(false)} />
      ) : (
        <section className="card">
          <p className="quiet">{t('mobile.carry.othersHow')}</p>
          <button type="button" className="button wide" onClick={() => setReading(true)}>
            {t('mobile.carry.scan')}
          </button>
          <label className="button outline wide file-choice">
            <input type="file" accept=".txt,text/plain" multiple onChange={(event) => void open(event)} />
            <span>{t('mobile.carry.openFile')}</span>
          </label>
        </section>
      )}
      {errorText !== '' && (
        <p className="wrong" role="alert">
          {errorText}
        </p>
      )}
      <section>
        <h2>{t('mobile.carry.carried')}</h2>
        {carried.data === undefined ? (
          <Loading />
        ) : carried.data.length === 0 ? (
          <Empty text={t('mobile.carry.carriedNone')} />
        ) : (
          carried.data.map((one) => <RelayedPackageCard key={one.packageId} carried={one} />)
        )}
      </section>
      <Link href="/carry" className="button outline wide">
        {t('mobile.carry.outTitle')}
      </Link>
    </Page>
  )
}

function RelayedPackageCard({ carried }: { carried: CarriedPackage }) {
  const t = useT()
  const language = useLanguage()
  const refresh = useRefreshPackages()
  const { packageId, sealed, takenAt, delivered, refused } = carried
  const [showing, setShowing] = useState(false)
  const [busy, setBusy] = useState(false)
  const [deliveryError, setDeliveryError] = useState('')
  const name = t('mobile.carry.packageName', { name: shortPackageId(packageId) })

  async function send() {
    setBusy(true)
    setDeliveryError('')
    try {
      await uploadPackage(carried)
    } catch (error) {
      if (!(error instanceof Problem)) throw error
      setDeliveryError(error.message)
    }
    setBusy(false)
    await refresh()
  }

  async function remove() {
    await deleteCarriedPackage(packageId)
    await refresh()
  }

  return (
    <article className={`card${delivered === null ? '' : ' ok-edge'}`}>
      <h3>{name}</h3>
      <p className="quiet">
        {t('mobile.carry.takenAt', { time: formatDateTime(takenAt, language), size: Math.max(1, Math.round(sealed.length / 1024)) })}
      </p>
      <div role="status">
        {delivered !== null ? (
          <p className="ok">
            {t(delivered.repeated ? 'mobile.carry.deliveredBefore' : 'mobile.carry.delivered', {
              time: formatDateTime(delivered.receivedAt, language),
              count: delivered.acts,
            })}
          </p>
        ) : (
          refused === null && <p className="wait">{t('mobile.carry.notDelivered')}</p>
        )}
      </div>
      {(refused !== null || deliveryError !== '') && (
        <p className="wrong" role="alert">
          {deliveryError === '' ? refused : deliveryError}
        </p>
      )}
      {showing && delivered !== null && (
        <>
          <p className="quiet">{t('mobile.carry.receiptHint')}</p>
          <QrSeries
            frames={splitIntoFrames('RECEIPT', packageId, delivered.receipt)}
            label={t('mobile.carry.receiptOf', { name: shortPackageId(packageId) })}
          />
        </>
      )}
      <div className="acts">
        {delivered === null ? (
          <button type="button" className="button small" disabled={busy} onClick={() => void send()}>
            {t(refused === null ? 'mobile.carry.deliver' : 'mobile.carry.deliverAgain')}
          </button>
        ) : (
          <button type="button" className="button outline small" aria-expanded={showing} onClick={() => setShowing(!showing)}>
            {t(showing ? 'mobile.carry.hideReceipt' : 'mobile.carry.showReceipt')}
          </button>
        )}
        {(delivered !== null || refused !== null) && (
          <button type="button" className="button outline small danger slim" onClick={() => void remove()}>
            {t('mobile.carry.forget')}
          </button>
        )}
      </div>
    </article>
  )
}
