/** Page for users who supervise many organisations: lists those that need help, with links to meetings and the console. */
import { Suspense } from 'react'
import { listToHelp } from '#contract/party-life/duties'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { CallButton } from '../../../../shared/core/rooms/lazy.ts'
import { formatUnmetDuty } from '../../../../shared/party-life/duties/ruleName.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Failed, Loading } from '../../../../shared/states.tsx'
import { postHasPermission } from '../../../party-life/meetings/meeting/gathering.ts'
import { PhoneNumber } from '../../../portal/identity/notices/CallListPage.tsx'
import { Page } from '../../../ui/Page.tsx'
import { LinkList } from '../../../ui/LinkList.tsx'
import '../translations.ts'

export function SubordinatesPage() {
  const t = useT()
  const { post } = useSession()
  return (
    <Page title={post?.organisationName ?? ''}>
      <LinkList rows={[{ href: '/meetings', name: t('mobile.meetings.title') }]} />
      <OrganisationsToHelp organisationId={post?.organisationId ?? ''} />
      <a className="button outline wide" href="/console">
        {t('mobile.home.toConsole')}
      </a>
    </Page>
  )
}

/**
 * Lists subordinate organisations with overdue duties, longest waiting first, with ways to contact them.
 * @param most shows only this many, with a link to the full list
 */
export function OrganisationsToHelp({ organisationId, most }: { organisationId: string; most?: number }) {
  const t = useT()
  const localize = useLocalize()
  const { post } = useSession()
  const request = usePagedOperation(listToHelp, { params: { organisationId }, query: { order: 'waiting', limit: most ?? 20 } })
  const items = request.data?.pages.flatMap((page) => page.items)
  if (most !== undefined && (items === undefined || items.length === 0)) return null
  return (
    <section aria-labelledby="behind">
      <h2 id="behind">{t('mobile.home.behind')}</h2>
      {items === undefined && (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {items?.length === 0 && <p className="nothing">{t('mobile.below.none')}</p>}
      {items?.map(({ organisationId: id, organisationName, trail, others, secretary, items: [first] }) => (
        <article className="card" key={id}>
          <h3>{others ? t('shared.lacking.others', { name: organisationName }) : organisationName}</h3>
          {trail !== '' && <p className="quiet">{trail}</p>}
          {first && <p>{formatUnmetDuty(first, t)}</p>}
          {first && <p className="quiet">{localize(first.help)}</p>}
          {first && secretary && postHasPermission(post, 'reveal:member') && (
            <div className="apart">
              <span>{t('shared.lacking.secretary', { organisation: secretary.organisationName, name: secretary.name })}</span>
              <PhoneNumber organisationId={secretary.organisationId} memberId={secretary.memberId} title={formatUnmetDuty(first, t)} />
            </div>
          )}
          <Suspense>{most === undefined && !others && <CallButton organisationId={id} />}</Suspense>
          <a
            className="button outline small"
            href={`/console/o/${others && secretary ? secretary.organisationId : id}/duties?when=all&state=UNMET`}
          >
            {t('mobile.duty.look')}
          </a>
        </article>
      ))}
      {most !== undefined && <LinkList rows={[{ href: '/below', name: t('mobile.below.all') }]} />}
    </section>
  )
}
