/** Lists the reports stored on this device, and shows the active ones on the home page (今天). */
import { useEffect } from 'react'
import { Link } from 'wouter'
import { listPublicReports } from '#contract/public-services/reports'
import { aboutPerson } from '#procedures/reports'
import { showDay } from '../../../shared/dates.ts'
import { loadLocal } from '../../../shared/device.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { nameOf } from '../../../shared/public-services/reports/marks.ts'
import { Icon } from '../../ui/Icon.tsx'
import { Rows } from '../../ui/Rows.tsx'
import { asItStands, useFollowed } from './Followed.tsx'
import { useJobs } from './jobs.ts'
import { put, type Token, usePocket, usualPlace } from './reportStore.ts'

/** @param today hides closed reports whose outcome the user has read */
export function Mine({ today = false }: { today?: boolean }) {
  const t = useT()
  const things = (usePocket().things ?? [])
    .filter((thing) => thing.kind !== 'job')
    .filter((thing) => !today || thing.kind !== 'token' || thing.ended !== true)
    .toSorted((a, b) => Number('yours' in b && b.yours) - Number('yours' in a && a.yours) || b.at.localeCompare(a.at))
  if (things.length === 0) return null
  return (
    <section aria-labelledby="my-reports">
      <h2 id="my-reports">{t('reports.mine')}</h2>
      <ul className="rows card">
        {things.map((thing) => (
          <li key={thing.id}>
            <Link href={thing.kind === 'fix' ? `/reports/${thing.id}?of=${thing.organisationId}` : `/snap/${thing.id}`}>
              {thing.kind === 'token' ? (
                <Sent token={thing} />
              ) : (
                <span>
                  <i className="report-words">{(thing.kind === 'fix' ? thing.note : thing.what) || t('reports.title')}</i>
                  <small className={thing.refused === undefined ? undefined : 'bad'}>
                    {thing.refused ?? t(thing.waits ? 'reports.waits' : 'reports.draft')}
                  </small>
                </span>
              )}
              <Icon name="forward" />
            </Link>
          </li>
        ))}
      </ul>
    </section>
  )
}

function Sent({ token }: { token: Token }) {
  const t = useT()
  const language = useLanguage()
  const report = useFollowed(token, { enabled: token.ended !== true }).data
  useEffect(() => {
    if (report !== undefined) void put(asItStands(token, report))
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- once for each answer
  }, [report])
  const mark =
    token.yours === true ? 'reports.yourWord' : report !== undefined && report.line.length !== token.read ? 'reports.news' : undefined
  const category = report?.category ?? token.category
  return (
    <>
      <span>
        {/* Hide that this is a complaint about a person, because other people may see the screen. */}
        {category === aboutPerson ? t('reports.title') : nameOf(category)}
        <small>
          {[showDay(token.at, language), category !== aboutPerson && t(report?.stateWords ?? token.stands ?? 'reports.sent')]
            .filter(Boolean)
            .join(' · ')}
        </small>
      </span>
      {mark !== undefined && <b className="wait">{t(mark)}</b>}
    </>
  )
}

/**
 * Reports section of the home page. The server does not know who watches a neighbourhood, so the device finds new reports by comparing with
 * the IDs it has seen.
 */
export function Today({ officeId }: { officeId?: string | undefined }) {
  useJobs(officeId)
  const t = useT()
  const [place, seen] = [usualPlace(), loadLocal('neighbourhood.seen')]
  const items =
    useOperation(listPublicReports, { query: { area: place?.code ?? '', limit: 20 } }, { enabled: place !== undefined && seen !== null })
      .data?.items ?? []
  const fresh = items.filter(({ id }) => seen?.includes(id) === false)
  return (
    <>
      <Mine today />
      {fresh.length > 0 && (
        <Rows rows={[{ href: '/nearby', name: t('reports.near.fresh', { n: fresh.length }), note: nameOf(fresh[0]?.category ?? '') }]} />
      )}
    </>
  )
}
