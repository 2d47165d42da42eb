/** Shows the state of the trust lists: their date, whether they are being refreshed, and whether stored lists are in use offline. */
import { formatDateTime } from '../shared/dates.ts'
import { useLanguage, useT } from '../shared/i18n.ts'
import { type TrustStatus, renewTrust } from '../shared/party-life/floating/trust.ts'

export function TrustListStatus({ state, trust, renewing, renewedAt }: TrustStatus) {
  const t = useT()
  const language = useLanguage()
  if (state === 'INSECURE' || state === 'NONE')
    return (
      <p className="lists" data-state={state} role="alert">
        <span>{t(state === 'INSECURE' ? 'verify.lists.insecure' : 'verify.lists.none')}</span>
        {state === 'NONE' && <RefreshButton busy={renewing} />}
      </p>
    )
  if (trust === null) return <p className="lists">{t('verify.lists.loading')}</p>
  const asOf =
    trust.asOf === null ? t('verify.lists.empty') : t('verify.lists.asOf', { time: formatDateTime(trust.asOf.toISOString(), language) })
  return (
    <p className="lists" data-state={renewedAt === null && !renewing ? 'OLD' : state}>
      <span>
        <b>{asOf}</b> <i>{t(renewing ? 'verify.lists.renewing' : renewedAt === null ? 'verify.lists.offline' : 'verify.lists.renewed')}</i>
      </span>
      <RefreshButton busy={renewing} />
    </p>
  )
}

function RefreshButton({ busy }: { busy: boolean }) {
  const t = useT()
  return (
    <button type="button" className="text" disabled={busy} onClick={() => void renewTrust()}>
      {t('verify.lists.renew')}
    </button>
  )
}
