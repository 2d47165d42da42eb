/**
 * A station's public notice screen (公告屏). Needs no sign-in. It runs unattended, so it polls and shows a message if the server is
 * unreachable.
 */
import { useEffect, useState } from 'react'
import { useSearch } from 'wouter'
import { listShown } from '#contract/core/publicCases'
import { getCalls, getStation } from '#contract/public-services/stations'
import { QrCodeImage } from '../../shared/QrCodeImage.tsx'
import { formatDate } from '../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { chooseTheme } from '../../shared/appearance.ts'
import { platformOrigin } from '../../shared/origin.ts'
import { useOperation } from '../../shared/query.ts'
import { Failed, Loading } from '../../shared/states.tsx'
import '../../shared/public-services/stations/translations.ts'
import { Clock, useCurrentTime } from '../overview/Clock.tsx'
import { useWakeLock } from '../../shared/useWakeLock.ts'
import './notice.css'

/** Polling intervals in milliseconds: for an active queue, for an empty queue, and for other data. */
const pollIntervals = { busy: 2000, quiet: 10_000, rest: 300_000 }
const noticesPerPage = 4
const pageMilliseconds = 15_000

export function NoticeScreen({ stationId }: { stationId: string }) {
  const t = useT()
  const theme = new URLSearchParams(useSearch()).get('theme')
  useEffect(() => void ((theme === 'light' || theme === 'dark') && chooseTheme(theme)), [theme])
  useWakeLock()
  // Retry quickly until the first load, because after a power cut the screen starts before the network.
  const [hasLoaded, setLoaded] = useState(false)
  const request = useOperation(
    getStation,
    { params: { stationId } },
    { refetchInterval: hasLoaded ? pollIntervals.rest : pollIntervals.quiet },
  )
  if (request.data === undefined)
    return <main>{request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />}</main>
  if (!hasLoaded) setLoaded(true)
  const { name, hours, phone, areaCode } = request.data
  return (
    <main className="posted">
      <header>
        <div>
          <h1>{name}</h1>
          <p>{[hours, phone].filter(Boolean).join(' · ')}</p>
        </div>
        <LiveClock />
      </header>
      <div className="stack">
        <QueueCalls stationId={stationId} />
        <figure>
          <QrCodeImage text={`${platformOrigin()}/stations/${stationId}`} label={t('stations.screen.code')} />
          <figcaption>{t('stations.screen.scan')}</figcaption>
        </figure>
      </div>
      <StationNotices area={areaCode} />
    </main>
  )
}

function LiveClock() {
  const t = useT()
  return <Clock label={t('stations.screen.now')} now={useCurrentTime()} />
}

/** Shows the queue numbers. Hides them after a failed request, because an old number would call the wrong person. */
function QueueCalls({ stationId }: { stationId: string }) {
  const t = useT()
  const [isBusy, setBusy] = useState(false)
  const { data, isError } = useOperation(
    getCalls,
    { params: { stationId } },
    { refetchInterval: isBusy ? pollIntervals.busy : pollIntervals.quiet },
  )
  const { called = [], waiting = [], missed = [] } = (isError ? undefined : data) ?? {}
  if (isBusy !== called.length + waiting.length > 0) setBusy(!isBusy)
  const formatNumbers = (numbers: readonly number[]) =>
    `${numbers.slice(0, 5).join(t('shared.confirmers.and'))}${numbers.length > 5 ? '…' : ''}`
  return (
    <section className="posted-calls" aria-label={t('stations.queue.serving')} aria-live="polite">
      <ul data-many={called.length > 2 ? '' : undefined}>
        {called.map(({ number, desk, calls }) => (
          <li key={desk} className={calls > 1 ? 'late' : undefined}>
            <b>{t('stations.number', { n: number })}</b> {t(calls > 1 ? 'stations.screen.again' : 'stations.screen.to', { desk })}
          </li>
        ))}
      </ul>
      {!isBusy && <p className="posted-calm">{t(isError ? 'stations.screen.away' : 'stations.screen.free')}</p>}
      {waiting.length > 0 && <p>{t('stations.screen.next', { numbers: formatNumbers(waiting) })}</p>}
      {missed.length > 0 && isBusy && <p>{t('stations.screen.missed', { numbers: formatNumbers(missed.toReversed()) })}</p>}
      <small>{t('stations.screen.order')}</small>
    </section>
  )
}

function StationNotices({ area }: { area: string }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const items = useOperation(listShown, { query: { postedAt: area, limit: 3 * noticesPerPage } }, { refetchInterval: pollIntervals.rest })
    .data?.items
  const pages = Math.max(1, Math.ceil((items?.length ?? 0) / noticesPerPage))
  const page = Math.floor(useCurrentTime().getTime() / pageMilliseconds) % pages
  return (
    <section aria-labelledby="posted">
      <h2 id="posted">
        {t('stations.posted')} {pages > 1 && <small>{`${page + 1} / ${pages}`}</small>}
      </h2>
      {items?.length === 0 && <p>{t('stations.screen.nothing')}</p>}
      <ul className="posted-list">
        {items?.slice(page * noticesPerPage, (page + 1) * noticesPerPage).map(({ id, name, column, organisationName, on }) => (
          <li key={id}>
            <b>{name}</b>
            <small>{[localize(column), organisationName, formatDate(on, language)].join(' · ')}</small>
          </li>
        ))}
      </ul>
    </section>
  )
}
