/**
 * Offline export page (带出去): packs the outbox as QR codes or a file for another person to deliver, and scans the receipt that they bring
 * back.
 */
import { useState } from 'react'
import { Link } from 'wouter'
import { mostActs } from '#contract/portal/packages'
import { formatDateTime } from '../../../../shared/dates.ts'
import { newId } from '../../../../shared/device.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { chooseCommandOffset } from '../../../../shared/offline/clock.ts'
import { getSyncState } from '../../../../shared/offline/syncState.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import { splitIntoFrames, maxQrFrames, shortPackageId } from '../../../../shared/package/frames.ts'
import { readReceipt, encryptPackage } from '../../../../shared/package/encryption.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Loading } from '../../../../shared/states.tsx'
import { Page } from '../../../ui/Page.tsx'
import { addsPhotos } from './addsPhotos.ts'
import { QrSeries } from './QrSeries.tsx'
import { canSharePackage, downloadPackage, sharePackage } from './file.ts'
import { QrSeriesScanner } from './QrSeriesScanner.tsx'
import { saveCreatedPackage, type CreatedPackage, type SessionSigningKey } from '../../../../shared/package/store.ts'
import { prepareKey } from '../../../../shared/package/prepare.ts'
import { useAsyncAction } from '../../../../shared/query.ts'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { useCreatedPackages, useOwnKey, useRefreshPackages } from './useStore.ts'
import './carry.css'

/** Creates a package from the queued commands that have no receipt yet, in order. */
async function createPackage(key: SessionSigningKey, accountId: string, deliveredIds: ReadonlySet<string>): Promise<CreatedPackage> {
  const { waiting } = getSyncState()
  const undelivered = waiting.filter((command) => !deliveredIds.has(command.id) && !addsPhotos(command))
  const acts = undelivered.slice(0, mostActs).map((command) => ({ ...command, offsetMs: chooseCommandOffset(command, getSyncState()) }))
  const { keyId, privateKey, platform } = key
  if (keyId === null || platform === null) throw new Error('this phone is not ready')
  const packageId = newId()
  const madeAt = new Date().toISOString()
  const sealed = await encryptPackage({ packageId, accountId, madeAt, acts }, { keyId, privateKey }, platform.seal)
  const created: CreatedPackage = { packageId, accountId, madeAt, actIds: acts.map(({ id }) => id), sealed, receivedAt: null }
  await saveCreatedPackage(created)
  return created
}

function ExportSetUp() {
  const t = useT()
  const { sessionId } = useSession().me
  const { run, busy, problem } = useAsyncAction((id: string) => prepareKey(id))
  if (!window.isSecureContext) return <p className="note bad">{t('shared.insecure')}</p>
  return (
    <>
      <p className="note bad">{t('mobile.carry.notReady')}</p>
      <ErrorMessage problem={problem} />
      <button type="button" className="button wide" disabled={busy} onClick={() => void run(sessionId).catch(() => {})}>
        {t('mobile.carry.setUp')}
      </button>
    </>
  )
}

export function ExportPackagePage() {
  const t = useT()
  const { accountId } = useSession().me
  const { waiting: queued, reached } = useSync()
  const waiting = queued.filter((command) => !addsPhotos(command))
  const key = useOwnKey()
  const packages = useCreatedPackages()
  const refresh = useRefreshPackages()
  const [displayed, setDisplayed] = useState<CreatedPackage | null>(null)
  const [reading, setReading] = useState(false)
  const [messageKey, setMessageKey] = useState<'received' | 'foreignReceipt' | 'notPacked' | null>(null)

  async function make(readyKey: SessionSigningKey, deliveredIds: ReadonlySet<string>) {
    setMessageKey(null)
    try {
      setDisplayed(await createPackage(readyKey, accountId, deliveredIds))
      await refresh()
    } catch {
      setMessageKey('notPacked')
    }
  }

  async function acceptReceipt(receipt: string) {
    setReading(false)
    const contents = await readReceipt(receipt, key.data?.platform?.receipts ?? [])
    const known = packages.data?.find(({ packageId }) => packageId === contents?.packageId)
    if (contents === undefined || known === undefined) return setMessageKey('foreignReceipt')
    await saveCreatedPackage({ ...known, sealed: null, receivedAt: contents.receivedAt })
    await refresh()
    setMessageKey('received')
  }

  if (key.data === undefined || packages.data === undefined) {
    return (
      <Page title={t('mobile.carry.outTitle')} back="/me">
        <Loading />
      </Page>
    )
  }
  if (displayed !== null && displayed.sealed !== null)
    return (
      <PackageDisplay
        packageId={displayed.packageId}
        sealed={displayed.sealed}
        acts={displayed.actIds.length}
        onDone={() => setDisplayed(null)}
      />
    )

  const arrived = new Set(packages.data.filter(({ receivedAt }) => receivedAt !== null).flatMap(({ actIds }) => actIds))
  const undelivered = waiting.filter(({ id }) => !arrived.has(id)).length
  const own = key.data !== null && key.data.keyId !== null && key.data.platform !== null ? key.data : null
  return (
    <Page title={t('mobile.carry.outTitle')} back="/me">
      <section className="card">
        <p className="lead">{waiting.length === 0 ? t('mobile.carry.nothing') : t('mobile.carry.waiting', { count: waiting.length })}</p>
        <p className="quiet">{t('mobile.carry.how')}</p>
        {queued.length > waiting.length && <p className="note">{t('mobile.carry.photosStay')}</p>}
        {waiting.length > 0 && reached && <p className="note">{t('mobile.carry.online')}</p>}
        {waiting.length > undelivered && (
          <p className="note ok">{t('mobile.carry.arrivedAlready', { count: waiting.length - undelivered })}</p>
        )}
        {undelivered > mostActs && <p className="note">{t('mobile.carry.first', { count: mostActs })}</p>}
        {own === null ? (
          <ExportSetUp />
        ) : (
          <button type="button" className="button wide" disabled={undelivered === 0} onClick={() => void make(own, arrived)}>
            {t('mobile.carry.make')}
          </button>
        )}
      </section>
      {messageKey !== null && (
        <p className={messageKey === 'received' ? 'card ok' : 'wrong'} role="alert">
          {t(`mobile.carry.${messageKey}`)}
        </p>
      )}
      {reading && (
        <QrSeriesScanner wants="RECEIPT" onWhole={(_id, receipt) => void acceptReceipt(receipt)} onClose={() => setReading(false)} />
      )}
      {packages.data.length > 0 && (
        <section>
          <h2>{t('mobile.carry.madeHere')}</h2>
          {!reading && (
            <button
              type="button"
              className="button outline wide"
              onClick={() => {
                setMessageKey(null)
                setReading(true)
              }}
            >
              {t('mobile.carry.readReceipt')}
            </button>
          )}
          {packages.data.map((one) => (
            <PackageCard key={one.packageId} made={one} onShow={() => setDisplayed(one)} />
          ))}
        </section>
      )}
      <Link href="/carry/others" className="button outline wide">
        {t('mobile.carry.othersTitle')}
      </Link>
    </Page>
  )
}

function PackageCard({ made: { packageId, madeAt, actIds, sealed, receivedAt }, onShow }: { made: CreatedPackage; onShow: () => void }) {
  const t = useT()
  const language = useLanguage()
  return (
    <article className={`card${receivedAt === null ? '' : ' ok-edge'}`}>
      <h3>{t('mobile.carry.packageName', { name: shortPackageId(packageId) })}</h3>
      <p className="quiet">{t('mobile.carry.madeAt', { time: formatDateTime(madeAt, language), count: actIds.length })}</p>
      <div className="card-acts">
        {receivedAt === null ? (
          <p className="note">{t('mobile.carry.noReceipt')}</p>
        ) : (
          <p className="note ok">{t('mobile.carry.receivedAt', { time: formatDateTime(receivedAt, language) })}</p>
        )}
        {sealed !== null && (
          <button type="button" className="text" onClick={onShow}>
            {t('mobile.carry.showAgain')}
          </button>
        )}
      </div>
    </article>
  )
}

interface PackageDisplayProps {
  packageId: string
  sealed: string
  acts: number
  onDone: () => void
}

/** Displays a package as QR codes and offers it as a file. */
function PackageDisplay({ packageId, sealed, acts, onDone }: PackageDisplayProps) {
  const t = useT()
  const [frames] = useState(() => splitIntoFrames('PACKAGE', packageId, sealed))
  const name = t('mobile.carry.packageName', { name: shortPackageId(packageId) })
  return (
    <Page
      title={name}
      back="/me"
      foot={
        <button type="button" className="button wide" onClick={onDone}>
          {t('mobile.carry.done')}
        </button>
      }
    >
      <section className="card">
        {frames.length > maxQrFrames ? (
          <p className="lead">{t('mobile.carry.tooMany')}</p>
        ) : (
          <>
            <p className="quiet">{t('mobile.carry.holdStill', { count: acts })}</p>
            <QrSeries frames={frames} label={name} />
          </>
        )}
      </section>
      <section className="card">
        <h2>{t('mobile.carry.asFile')}</h2>
        <p className="quiet">{t('mobile.carry.asFileHint')}</p>
        <div className="acts">
          {canSharePackage(packageId, sealed) && (
            <button type="button" className="button outline" onClick={() => void sharePackage(packageId, sealed)}>
              {t('mobile.carry.share')}
            </button>
          )}
          <button type="button" className="button outline" onClick={() => downloadPackage(packageId, sealed)}>
            {t('mobile.carry.save')}
          </button>
        </div>
      </section>
    </Page>
  )
}
