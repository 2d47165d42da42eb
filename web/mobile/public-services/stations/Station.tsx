/** Service station page (服务站): opening hours, directions, accessibility and services. Needs no sign-in. */
import { roleNames } from '#contract/roles'
import { listShown } from '#contract/core/publicCases'
import { getCalls, getStation } from '#contract/public-services/stations'
import { formatDate } from '../../../shared/dates.ts'
import { isKiosk } from '../../../shared/device.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import '../../../shared/public-services/stations/translations.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { Page } from '../../ui/Page.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { Apply } from '../services/Apply.tsx'

export function Station({ id: stationId }: { id: string }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const request = useOperation(getStation, { params: { stationId } })
  // The link to a closed station opens its successor.
  const id = request.data?.id ?? stationId
  const and = t('shared.confirmers.and')
  return (
    <Page title={request.data?.name ?? t('stations.title')} {...(!isKiosk && { back: '/agencies' })}>
      <QueryBoundary request={request}>
        {({ hours, days, closed, address, way, wheelchair, phone, posts, offers, books, areaCode }) => {
          const facts = (
            <section className="card" aria-label={t('stations.about')}>
              <Facts
                rows={[
                  [t('mobile.agencies.hours'), hours || t('stations.notSaid')],
                  [t('stations.days'), days.map(localize).join(and)],
                  [t('mobile.agencies.address'), address],
                  [t('stations.way'), way],
                  [t('stations.wheelchair'), wheelchair === null ? t('stations.notSaid') : localize(wheelchair)],
                  [
                    t('stations.posts'),
                    posts.map(({ role, count }) => t('stations.post', { name: t(roleNames.words[role]), n: count })).join(and),
                  ],
                  [t('stations.offers'), offers.map(localize).join(and)],
                ]}
              />
              {phone !== '' && !isKiosk && (
                <a className="button outline wide" href={`tel:${phone}`}>
                  {t('mobile.agencies.ring', { phone })}
                </a>
              )}
            </section>
          )
          // A kiosk user is already at the station, so the directions come last.
          return (
            <>
              {closed !== null && (
                <p className="card">
                  <b>
                    {t('stations.closed', {
                      days: [...new Set([closed.from, closed.until])].map((day) => formatDate(day, language)).join(' – '),
                    })}
                  </b>
                </p>
              )}
              {!isKiosk && facts}
              <QueueStatus id={id} />
              <LinkList
                rows={[
                  { href: '/items', name: t('stations.services'), note: t('stations.servicesNote') },
                  ...(books ? [{ href: `/stations/${id}/book`, name: t('stations.book'), note: t('stations.bookNote') }] : []),
                  ...(areaCode.endsWith('000')
                    ? []
                    : [{ href: '/services/home-visit', name: t('stations.visit'), note: t('stations.visitNote') }]),
                  { href: '/follow', name: t('stations.follow'), note: t('stations.followNote') },
                  ...(isKiosk ? [{ href: '/services', name: t('mobile.services.mine'), note: t('stations.mineNote') }] : []),
                ]}
              />
              <StationNotices area={areaCode} />
              {isKiosk && facts}
            </>
          )
        }}
      </QueryBoundary>
    </Page>
  )
}

/** Shows the current queue, or nothing if it is empty. */
function QueueStatus({ id }: { id: string }) {
  const t = useT()
  const { data, isError } = useOperation(getCalls, { params: { stationId: id } }, { refetchInterval: 15_000 })
  if (data === undefined || isError || data.called.length + data.waiting.length === 0) return null
  return (
    <p className="card">
      {[...data.called.map((one) => t('stations.calling', one)), t('stations.waiting', { n: data.waiting.length })].join(' · ')}
    </p>
  )
}

function StationNotices({ area }: { area: string }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const items = useOperation(listShown, { query: { postedAt: area, limit: 12 } }).data?.items ?? []
  if (items.length === 0) return null
  return (
    <section aria-labelledby="posted">
      <h2 id="posted">{t('stations.posted')}</h2>
      <LinkList
        rows={items.map(({ id, name, column, on }) => ({
          href: `/news/${id}`,
          name,
          note: `${localize(column)} · ${formatDate(on, language)}`,
        }))}
      />
    </section>
  )
}

/** Appointment form (预约办事) with the station preselected. */
export function BookAppointmentPage({ id: stationId }: { id: string }) {
  const request = useOperation(getStation, { params: { stationId } })
  const id = request.data?.id ?? stationId
  return (
    <QueryBoundary request={request}>
      {({ name }) => (
        <Apply code="appointment" from={{ href: `/stations/${id}`, name, known: { station: { entryId: id, name, organisationId: id } } }} />
      )}
    </QueryBoundary>
  )
}
