/** Read-only call list: members who are expected soon but cannot be reached by the app or SMS. */
import { listToRing } from '#contract/party-life/duties'
import { formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useRevealPhone } from '../../../../shared/directory/members/useRevealPhone.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Empty, Failed, Loading } from '../../../../shared/states.tsx'
import { postHasPermission } from '../../../party-life/meetings/meeting/gathering.ts'
import { Page } from '../../../ui/Page.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import '../translations.ts'

export function CallListPage() {
  const t = useT()
  const language = useLanguage()
  const { post } = useSession()
  const organisationId = post?.organisationId ?? ''
  const request = useOperation(listToRing, { params: { organisationId } }, { enabled: postHasPermission(post, 'write:gathering') })
  return (
    <Page title={t('mobile.ring.title')} back="/notices">
      {request.data === undefined &&
        (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {request.data?.items.length === 0 && <Empty text={t('mobile.ring.empty')} />}
      {request.data !== undefined && request.data.items.length > 0 && <p className="note">{t('mobile.ring.hint')}</p>}
      {request.data?.items.map(({ id, review, title: gatheringTitle, plannedStart, place, calledOff, people }) => {
        const title = review === null ? gatheringTitle : t('mobile.ring.review', { year: review })
        return (
          <section key={id} aria-labelledby={id}>
            <h2 id={id}>{title}</h2>
            <p>
              {plannedStart === null
                ? t('mobile.ring.rate')
                : calledOff
                  ? t('mobile.ring.calledOff', { time: formatDateTime(plannedStart, language) })
                  : t('mobile.ring.say', {
                      time: formatDateTime(plannedStart, language),
                      place: place === '' ? t('mobile.ring.noPlace') : place,
                    })}
            </p>
            <ul className="rows card">
              {people.map(({ memberId, name }) => (
                <li key={memberId}>
                  <div>
                    <span>{name}</span>
                    {postHasPermission(post, 'reveal:member') && (
                      <PhoneNumber organisationId={organisationId} memberId={memberId} title={title} />
                    )}
                  </div>
                </li>
              ))}
            </ul>
          </section>
        )
      })}
    </Page>
  )
}

/** Reveals a member's phone number on request. `title` becomes part of the purpose in the access log. */
export function PhoneNumber({ organisationId, memberId, title }: { organisationId: string; memberId: string; title: string }) {
  const t = useT()
  const { phone, look, busy, problem } = useRevealPhone(organisationId, memberId, t('mobile.ring.purpose', { title }))
  if (phone === null) return <small>{t('mobile.ring.noNumber')}</small>
  if (phone !== undefined) {
    return (
      <a className="button small" href={`tel:${phone}`}>
        {phone}
      </a>
    )
  }
  return (
    <>
      <button type="button" className="text" disabled={busy} onClick={look}>
        {t('mobile.ring.number')}
      </button>
      <ErrorMessage problem={problem} />
    </>
  )
}
