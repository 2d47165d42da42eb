/** Signals an alarm or a call on a locked page, without its content. */
import { type ReactNode, useEffect, useState } from 'react'
import { startRingtone } from '../../../core/rooms/ringtone.ts'
import { useT } from '../../../i18n.ts'
import { estimateClockOffset } from '../../../offline/clock.ts'
import { onResponseTiming } from '../../../request.ts'
import { useSession } from '../../../sessionContext.ts'

/** How far the server's clock is ahead. The sync state knows this only on devices that work offline. */
let offsetMilliseconds = 0
onResponseTiming((timing) => {
  offsetMilliseconds = (timing && estimateClockOffset(timing, offsetMilliseconds)) ?? offsetMilliseconds
})

/**
 * Keeps a prefix on the tab's title, even if the hidden page sets a new title.
 * @returns a function that removes the prefix
 */
function prefixTitle(prefix: string): () => void {
  function addPrefix(): void {
    if (!document.title.startsWith(prefix)) document.title = `${prefix} ${document.title}`
  }
  addPrefix()
  const observer = new MutationObserver(addPrefix)
  observer.observe(document.head, { subtree: true, childList: true })
  return () => {
    observer.disconnect()
    document.title = document.title.replace(prefix, '')
  }
}

/** @param since the user's last input, in epoch milliseconds of the device; the open page showed earlier alerts */
export function LockAlert({ since }: { since: number }): ReactNode {
  const t = useT()
  const alertAt = useSession().me.staffSignIn?.alertAt
  const [mutedAlertAt, setMutedAlertAt] = useState<string>()
  const isNew = alertAt !== undefined && Date.parse(alertAt) > since + offsetMilliseconds
  const isRinging = isNew && alertAt !== mutedAlertAt
  useEffect(() => (isRinging ? startRingtone() : undefined), [isRinging])
  const titlePrefix = t('staffSignIn.alertTitle')
  useEffect(() => (isNew ? prefixTitle(titlePrefix) : undefined), [isNew, titlePrefix])
  if (!isNew) return null
  return (
    <div className="inset bad lock-alert">
      <b role="alert">{t('staffSignIn.alert')}</b>
      {isRinging && (
        <button type="button" className="button outline" onClick={() => setMutedAlertAt(alertAt)}>
          {t('staffSignIn.mute')}
        </button>
      )}
    </div>
  )
}
