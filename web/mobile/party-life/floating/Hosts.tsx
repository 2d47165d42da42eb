/** Host finder (找组织): organisations that accept floating members, with directions, contact details and spoken languages. */
import { useState } from 'react'
import { Link } from 'wouter'
import type { z } from 'zod'
import { getMyFloating } from '#contract/party-life/floating'
import { type HostPlace as HostPlaceShape, listHosts } from '#contract/party-life/hosts'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useRegion } from '../../../shared/installation.ts'
import { useOperation } from '../../../shared/query.ts'
import { Empty, Failed, Loading } from '../../../shared/states.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { Field } from '../../ui/Field.tsx'
import { Page } from '../../ui/Page.tsx'
import { AreaSearch, type SelectedArea } from './AreaSearch.tsx'
import { getAreaPrefix, divisionName } from './areaCodes.ts'
import { OutsideHost } from './OutsideHost.tsx'

type HostPlace = z.output<typeof HostPlaceShape>

/** A village or township rarely has more than one host, so searches cover at least the county. */
const countyDigits = 6

export function Hosts() {
  const t = useT()
  const floating = useOperation(getMyFloating, {})
  const registration = floating.data?.registration ?? null
  const [chosen, setChosen] = useState<SelectedArea | 'none'>()
  const [q, setQ] = useState('')
  // Default to the whole prefecture, because the nearest host may be in a neighbouring county.
  const prefecture = useRegion()?.divisions.find(({ code }) => registration?.destination.areaCode.startsWith(getAreaPrefix(code)))
  const place = chosen ?? (prefecture === undefined ? 'none' : { code: prefecture.code, name: divisionName(prefecture) })
  const areaCode = place === 'none' ? undefined : getAreaPrefix(place.code).slice(0, countyDigits)
  const request = useOperation(listHosts, { query: { areaCode, q: q.trim() } }, { enabled: !floating.isLoading, keep: true })
  const mayReport = registration?.may.includes('REPORT_IN') === true
  return (
    <Page title={t('mobile.floating.hosts.title')} back="/floating">
      <section className="card" aria-label={t('mobile.floating.hosts.search')}>
        <AreaSearch
          wholeProvince
          label={t('mobile.floating.hosts.area')}
          place={place === 'none' ? undefined : place}
          onChange={(to) => setChosen(to ?? 'none')}
        />
        <Field label={t('mobile.floating.hosts.words')}>
          {(attributes) => (
            <input
              {...attributes}
              type="search"
              autoComplete="off"
              maxLength={40}
              value={q}
              onChange={(event) => setQ(event.target.value)}
            />
          )}
        </Field>
      </section>
      {request.data === undefined &&
        (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {request.data !== undefined && (
        <>
          <p className="quiet" role="status">
            {t('mobile.floating.hosts.count', { count: request.data.items.length })}
          </p>
          {request.data.items.length === 0 && (
            <Empty text={t('mobile.floating.hosts.empty')}>
              {place !== 'none' && (
                <button type="button" className="button outline" onClick={() => setChosen('none')}>
                  {t('mobile.floating.hosts.everywhere')}
                </button>
              )}
            </Empty>
          )}
          {request.data.items.map((host) => (
            <HostCard key={host.organisationId} host={host} mayReport={mayReport} isMine={registration?.hostId === host.organisationId} />
          ))}
        </>
      )}
      {registration?.may.includes('REPORT_OUTSIDE') === true && <OutsideHost registrationId={registration.id} />}
    </Page>
  )
}

interface HostCardProps {
  host: HostPlace
  mayReport: boolean
  /** True if the member has reported in at this host. */
  isMine: boolean
}

function HostCard({ host, mayReport, isMine }: HostCardProps) {
  const t = useT()
  const language = useLanguage()
  return (
    <article className="card" aria-label={host.organisationName}>
      <h2>{host.organisationName}</h2>
      <p className="quiet">{host.areaName}</p>
      <HostFacts host={host} />
      {host.activities.length > 0 && (
        <>
          <h3>{t('mobile.floating.hosts.activities')}</h3>
          <ul>
            {host.activities.map(({ gatheringId, title, plannedStart, place }) => (
              <li key={gatheringId}>
                <b>{title}</b>
                <small>
                  {formatDateTime(plannedStart, language)}
                  {place !== '' && <>（{place}）</>}
                </small>
              </li>
            ))}
          </ul>
          <p className="note">{t('mobile.floating.hosts.bring')}</p>
        </>
      )}
      {isMine && <p className="ok">{t('mobile.floating.hosts.mine')}</p>}
      {mayReport && host.takesIn && !isMine && (
        <Link href={`/floating/arrive/${host.organisationId}`} className="button wide">
          {t('mobile.floating.hosts.report')}
        </Link>
      )}
    </article>
  )
}

/** Shows the address, hours, directions and contact details that the host has published. */
export function HostFacts({ host }: { host: HostPlace }) {
  const t = useT()
  return (
    <Facts
      rows={[
        [t('mobile.floating.hosts.address'), host.address],
        [t('mobile.floating.hosts.hours'), host.hours],
        [t('mobile.floating.hosts.route'), host.route],
        [t('mobile.floating.hosts.languages'), host.languages.join('、')],
        [
          t('mobile.floating.hosts.phone'),
          host.phone === '' ? (
            ''
          ) : (
            <a className="floating-phone" href={`tel:${host.phone.replaceAll(/[^\d+]/g, '')}`}>
              {host.phone}
            </a>
          ),
        ],
      ]}
    />
  )
}
