/** Duty roster (值班表): shifts at the user's office and its subordinates, with phone numbers. */
import { Suspense } from 'react'
import { listEntries } from '#contract/directory/registers'
import { useT } from '../../../../shared/i18n.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { CallButton } from '../../../../shared/core/rooms/lazy.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Empty } from '../../../../shared/states.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { Page } from '../../../ui/Page.tsx'

export function Roster() {
  const t = useT()
  const { post } = useSession()
  const organisationId = post?.organisationId ?? ''
  const request = usePagedOperation(
    listEntries,
    { params: { organisationId, register: 'shifts' }, query: { limit: 50 } },
    { enabled: post !== null },
  )
  return (
    <Page title={t('mobile.desk.roster')} back="/desk">
      <QueryBoundary request={request}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t('mobile.desk.noRoster')} />
          ) : (
            <ul className="rows card">
              {items.map(({ id, answers, organisationId: shiftOrganisationId, organisationName }) => {
                const { name, who, deputy, leader, phone, above } = answers as Partial<Record<string, string>>
                return (
                  <li key={id}>
                    <a href={`tel:${phone}`}>
                      <span>
                        {`${name}：${who}`}
                        {shiftOrganisationId !== organisationId && <small>{organisationName}</small>}
                        <small>
                          {[t('mobile.desk.leader', { name: leader }), deputy && t('mobile.desk.deputy', { name: deputy }), phone]
                            .filter(Boolean)
                            .join('，')}
                        </small>
                        {above && <small>{t('mobile.desk.above', { name: above })}</small>}
                      </span>
                      <b className="ok">{t('mobile.desk.ring')}</b>
                    </a>
                    <Suspense>
                      <CallButton organisationId={shiftOrganisationId} shiftId={id} />
                    </Suspense>
                  </li>
                )
              })}
            </ul>
          )
        }
      </QueryBoundary>
      {request.hasNextPage && (
        <button type="button" className="text more" disabled={request.isFetchingNextPage} onClick={() => void request.fetchNextPage()}>
          {t('mobile.desk.more')}
        </button>
      )}
    </Page>
  )
}
