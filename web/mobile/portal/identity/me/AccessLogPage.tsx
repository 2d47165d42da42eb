/** Access log of the user's personal data: reader, time, post and purpose. */
import { listWhoLooked } from '#contract/portal/identity'
import { formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { Empty, Failed, Loading } from '../../../../shared/states.tsx'
import { Page } from '../../../ui/Page.tsx'

export function AccessLogPage() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const request = useOperation(listWhoLooked, {})
  return (
    <Page title={t('mobile.looked.title')} back="/me">
      <p className="note">{t('mobile.looked.hint')}</p>
      {request.data === undefined &&
        (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {request.data?.items.length === 0 && <Empty text={t('mobile.looked.empty')} />}
      {request.data !== undefined && request.data.items.length > 0 && (
        <ul className="rows card">
          {request.data.items.map((entry) => (
            <li key={entry.id}>
              <div>
                <span>
                  {entry.actorName} · {entry.post}
                  <small>
                    {localize(entry.operationName)}
                    {entry.times > 1 && <> · {t('mobile.looked.times', { count: entry.times })}</>}
                    {entry.purpose !== null && <> · {t('mobile.looked.purpose', { purpose: entry.purpose })}</>}
                  </small>
                </span>
                <small>{formatDateTime(entry.at, language)}</small>
              </div>
            </li>
          ))}
        </ul>
      )}
    </Page>
  )
}
