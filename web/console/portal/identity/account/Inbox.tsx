import { Button, Switch } from 'antd'
import { getNotificationChoices, listNotifications, putNotificationChoices, readNotification } from '#contract/portal/notifications'
import { formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation, usePagedOperation } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { PlaceLink } from '../../../ui/PlaceLink.tsx'

/** Lists the user's notifications, newest first, each with the reason it was sent. */
export function Inbox() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const request = usePagedOperation(listNotifications, { query: { limit: 50 } })
  const reading = useAction(readNotification)
  const markRead = (notificationId: string) => void reading.run({ params: { notificationId } }).catch(() => {})
  return (
    <>
      <DigestSetting />
      <QueryBoundary request={request}>
        {({ items }) => {
          if (items.length === 0) return <Empty text={t('console.inbox.empty')} />
          return (
            <ul className="inbox lined">
              {items.map((item) => {
                return (
                  <li key={item.id} data-unread={item.readAt === null ? '' : undefined}>
                    <div>
                      <b>
                        <PlaceLink href={item.href} onClick={() => item.readAt === null && markRead(item.id)}>
                          {localize(item.title)}
                        </PlaceLink>
                      </b>
                      <time dateTime={item.at}>{formatDateTime(item.at, language)}</time>
                    </div>
                    <p>{localize(item.body)}</p>
                    <p className="quiet">{localize(item.because)}</p>
                    {item.readAt === null && (
                      <button type="button" className="link" onClick={() => markRead(item.id)}>
                        {t('console.inbox.read')}
                      </button>
                    )}
                  </li>
                )
              })}
            </ul>
          )
        }}
      </QueryBoundary>
      {request.hasNextPage && <Button onClick={() => void request.fetchNextPage()}>{t('console.more')}</Button>}
    </>
  )
}

/** Switches between one daily digest and separate messages. */
function DigestSetting() {
  const t = useT()
  const choices = useOperation(getNotificationChoices, {}).data
  const putting = useAction(putNotificationChoices)
  if (choices === undefined) return null
  const put = (change: Partial<typeof choices>) => void putting.run({ body: { ...choices, ...change } }).catch(() => {})
  return (
    <section aria-label={t('console.inbox.choices')}>
      <label>
        <Switch size="small" checked={choices.digest} loading={putting.busy} onChange={(digest) => put({ digest })} />{' '}
        {t('console.inbox.digest')}
      </label>
      <p className="quiet">{t('console.inbox.quietHours')}</p>
      <FormError problem={putting.problem} />
    </section>
  )
}
