/** Lists the reports stored on this device, and shows the active ones on the home page (今天). */
import { useEffect } from 'react'
import { Link } from 'wouter'
import { listPublicReports } from '#contract/public-services/reports'
import { personComplaintCode } from '#procedures/reports'
import { formatDate } from '../../../shared/dates.ts'
import { loadLocal } from '../../../shared/device.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { reportCategoryName } from '../../../shared/public-services/reports/marks.ts'
import { Icon } from '../../ui/Icon.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { withCurrentStatus, useTrackedReport } from './TrackedReportPage.tsx'
import { useAssignedReports } from './useAssignedReports.ts'
import { saveReportItem, type StoredReportToken, useReportStore, loadLastArea } from './reportStore.ts'

/** @param today hides closed reports whose outcome the user has read */
export function MyReportList({ today = false }: { today?: boolean }) {
  const t = useT()
  const items = (useReportStore().things ?? [])
    .filter((item) => item.kind !== 'job')
    .filter((item) => !today || item.kind !== 'token' || item.ended !== true)
    .toSorted((a, b) => Number('yours' in b && b.yours) - Number('yours' in a && a.yours) || b.at.localeCompare(a.at))
  if (items.length === 0) return null
  return (
    <section aria-labelledby="my-reports">
      <h2 id="my-reports">{t('reports.mine')}</h2>
      <ul className="rows card">
        {items.map((item) => (
          <li key={item.id}>
            <Link
              href={item.kind === 'fix' ? `/reports/${item.id}?of=${item.organisationId}` : `/snap/${item.id}`}
              data-id={item.kind === 'token' ? item.caseId : undefined}
            >
              {item.kind === 'token' ? (
                <SentReportRow token={item} />
              ) : (
                <span>
                  <i className="report-words">{(item.kind === 'fix' ? item.note : item.what) || t('reports.title')}</i>
                  <small className={item.refused === undefined ? undefined : 'bad'}>
                    {item.refused ?? t(item.waits ? 'reports.waits' : 'reports.draft')}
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

function SentReportRow({ token }: { token: StoredReportToken }) {
  const t = useT()
  const language = useLanguage()
  const report = useTrackedReport(token, { enabled: token.ended !== true }).data
  useEffect(() => {
    if (report !== undefined) void saveReportItem(withCurrentStatus(token, report))
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- once for each answer
  }, [report])
  const badgeKey =
    token.yours === true ? 'reports.yourWord' : report !== undefined && report.line.length !== token.read ? 'reports.news' : undefined
  const category = report?.category ?? token.category
  return (
    <>
      <span>
        {/* Hide that this is a complaint about a person, because other people may see the screen. */}
        {category === personComplaintCode ? t('reports.title') : reportCategoryName(category)}
        <small>
          {[formatDate(token.at, language), category !== personComplaintCode && t(report?.stateWords ?? token.stands ?? 'reports.sent')]
            .filter(Boolean)
            .join(' · ')}
        </small>
      </span>
      {badgeKey !== undefined && <b className="wait">{t(badgeKey)}</b>}
    </>
  )
}

/**
 * Reports section of the home page. The server does not know who watches a neighbourhood, so the device finds new reports by comparing with
 * the IDs it has seen.
 */
export function HomeReports({ officeId }: { officeId?: string | undefined }) {
  useAssignedReports(officeId)
  const t = useT()
  const [place, seen] = [loadLastArea(), loadLocal('neighbourhood.seen')]
  const items =
    useOperation(listPublicReports, { query: { area: place?.code ?? '', limit: 20 } }, { enabled: place !== undefined && seen !== null })
      .data?.items ?? []
  const unseen = items.filter(({ id }) => seen?.includes(id) === false)
  return (
    <>
      <MyReportList today />
      {unseen.length > 0 && (
        <LinkList
          rows={[
            { href: '/nearby', name: t('reports.near.fresh', { n: unseen.length }), note: reportCategoryName(unseen[0]?.category ?? '') },
          ]}
        />
      )}
    </>
  )
}
