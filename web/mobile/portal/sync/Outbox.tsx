/** Sync status page: queued offline commands, their results, and the age and size of the offline cache. */
import { useState } from 'react'
import { Link } from 'wouter'
import { outcomes } from '#contract/portal/sync'
import { dayOf, formatDate, formatDateTime } from '../../../shared/dates.ts'
import { type Language, useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import type { CommandNotice, PendingCommand } from '../../../shared/offline/syncProtocol.ts'
import { dismissCommandNotice } from '../../../shared/offline/accountStore.ts'
import { sync } from '../../../shared/offline/syncLoop.ts'
import { offlineFilter } from '../../../shared/offline/syncState.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useSession } from '../../../shared/session.tsx'
import { postHasPermission } from '../../party-life/meetings/meeting/gathering.ts'
import { Facts } from '../../ui/Facts.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Page } from '../../ui/Page.tsx'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { StorageWarning } from '../install/StorageWarning.tsx'
import { describeCommand } from './describeCommand.ts'
import { hasUserInput, getCommandPage } from './kinds.ts'
import { formatSyncTime } from './SyncStatusBar.tsx'
import { extractUserText } from './extractUserText.ts'

/** Warn if the device clock is off by more than this. */
const maxClockOffsetMilliseconds = 60_000
const cachedMonths = 13

export function Outbox() {
  const t = useT()
  const { post } = useSession()
  const { waiting, told, reached, isRetrying } = useSync()
  return (
    <Page title={t('mobile.sync.title')} back="/me">
      <CacheStatus />
      <section>
        <h2>{t('mobile.sync.waitingTitle', { count: waiting.length })}</h2>
        {waiting.length === 0 ? (
          <p className="nothing">{t('mobile.sync.nothingWaits')}</p>
        ) : (
          <>
            <ul className="rows card">
              {waiting.filter(offlineFilter.shows).map((command) => (
                <li key={command.id}>
                  <QueuedCommandRow act={command} />
                </li>
              ))}
            </ul>
            <p className="note">
              {t(reached ? (isRetrying ? 'mobile.sync.sendsAgain' : 'mobile.sync.sendsItself') : 'mobile.sync.sendsLater')}
            </p>
            <StorageWarning />
            <button type="button" className="button outline wide" onClick={() => void sync()}>
              {t('mobile.sync.sendNow')}
            </button>
            <Link href="/carry" className="button outline wide">
              {t('mobile.carry.outTitle')}
            </Link>
          </>
        )}
      </section>
      {told.length > 0 && (
        <section>
          <h2>{t('mobile.sync.toldTitle')}</h2>
          {told
            .filter(({ act }) => offlineFilter.shows(act))
            .map((each) => (
              <CommandResultCard key={each.act.id} told={each} />
            ))}
        </section>
      )}
      {post !== null && postHasPermission(post, 'write:gathering', post.organisationId) && (
        <ul className="rows card">
          <li>
            <Link href={`/conflicts/${post.organisationId}`}>
              <span>{t('mobile.sync.conflicts')}</span>
              <Icon name="forward" />
            </Link>
          </li>
        </ul>
      )}
    </Page>
  )
}

/** Describes a queued command, with its time by the device clock. */
function QueuedCommandRow({ act }: { act: PendingCommand }) {
  const t = useT()
  const language = useLanguage()
  return (
    <div>
      <span>
        {describeCommand(act, t)}
        <small>{t('mobile.sync.writtenAt', { time: formatDateTime(act.deviceAt, language) })}</small>
      </span>
    </div>
  )
}

/** Shows the result of a command that needs the user's attention. Rejected input is kept until the user resends or discards it. */
function CommandResultCard({ told: { act, receipt } }: { told: CommandNotice }) {
  const t = useT()
  const [isDiscarding, setDiscarding] = useState(false)
  const isRejected = receipt.outcome === 'REFUSED'
  const hasInput = isRejected && hasUserInput(act)
  const userTexts = hasInput ? extractUserText(act.body) : []
  const dismiss = () => void dismissCommandNotice(act.id)
  return (
    <article className="card">
      <p>
        <b>{describeCommand(act, t)}</b>
      </p>
      <p className={isRejected ? 'late' : 'wait'}>{t(outcomes.words[receipt.outcome])}</p>
      <ReceiptMessage receipt={receipt} />
      {userTexts.length > 0 && (
        <details>
          <summary>{t('mobile.sync.whatYouWrote')}</summary>
          {userTexts.map((line, n) => (
            <p key={`${n} ${line}`} className="prose">
              {line}
            </p>
          ))}
        </details>
      )}
      <div className="card-acts">
        {isRejected && (
          <Link href={getCommandPage(act)} className="button small">
            {t(hasInput ? 'mobile.sync.again' : 'mobile.duty.look')}
          </Link>
        )}
        <button
          type="button"
          className={isRejected ? 'text quiet' : 'button outline small'}
          onClick={hasInput ? () => setDiscarding(true) : dismiss}
        >
          {t(hasInput ? 'mobile.sync.giveUp' : 'mobile.sync.understood')}
        </button>
      </div>
      {isDiscarding && (
        <ConfirmSheet
          title={t('mobile.sync.giveUp')}
          submitLabel={t('mobile.sync.giveUpSure')}
          back={t('mobile.sync.keep')}
          busy={false}
          problem={null}
          onConfirm={dismiss}
          onClose={() => setDiscarding(false)}
        >
          <p>{t('mobile.sync.giveUpAbout', { what: describeCommand(act, t) })}</p>
        </ConfirmSheet>
      )}
    </article>
  )
}

/** Shows the field errors if there are any, otherwise the overall message. */
function ReceiptMessage({ receipt: { problem, said } }: { receipt: CommandNotice['receipt'] }) {
  const localize = useLocalize()
  const title = problem === null ? said : problem.title
  if (problem !== null && problem.fields.length > 0) return problem.fields.map(({ path, message }) => <p key={path}>{message}</p>)
  return title === null ? null : <p>{localize(title)}</p>
}

/** Formats a clock offset in the largest unit that fits: 2 天, 3 小时, 20 分钟. */
function formatOffset(offsetMs: number, language: Language): string {
  const minutes = Math.abs(offsetMs) / 60_000
  const [unit, length] = minutes >= 1440 ? (['day', 1440] as const) : minutes >= 60 ? (['hour', 60] as const) : (['minute', 1] as const)
  const formatter = new Intl.NumberFormat(language === 'zh' ? 'zh-CN' : 'en', { style: 'unit', unit, unitDisplay: 'long' })
  return formatter.format(Math.round(minutes / length))
}

/** Shows the offline cache's age, size and date range, and any clock or storage warning. */
function CacheStatus() {
  const t = useT()
  const language = useLanguage()
  const { asOf, entries, offsetMs, tight, bytes } = useSync()
  const bounds = (months: number) => {
    const day = new Date(`${dayOf(new Date())}T00:00:00Z`)
    day.setUTCMonth(day.getUTCMonth() + months)
    return formatDate(day.toISOString().slice(0, 10), language)
  }
  const isClockOff = offsetMs !== null && Math.abs(offsetMs) > maxClockOffsetMilliseconds
  return (
    <section>
      <Facts
        rows={[
          [
            t('mobile.sync.fresh'),
            asOf === null ? t('mobile.sync.never') : <time dateTime={asOf}>{formatSyncTime(asOf, language, t)}</time>,
          ],
          [t('mobile.sync.covers'), t('mobile.sync.coversDays', { from: bounds(-cachedMonths), until: bounds(cachedMonths) })],
          [t('mobile.sync.entries'), t('mobile.sync.entriesOf', { count: entries })],
          [t('mobile.sync.size'), bytes === null ? null : t('mobile.sync.megabytes', { count: Math.ceil(bytes / 1e6) })],
        ]}
      />
      {isClockOff && (
        <p className="note late">
          {t(offsetMs > 0 ? 'mobile.sync.clockBehind' : 'mobile.sync.clockAhead', { span: formatOffset(offsetMs, language) })}
        </p>
      )}
      {tight && <p className="note late">{t('mobile.sync.tightHint')}</p>}
      <p className="note">{t('mobile.sync.sealed')}</p>
    </section>
  )
}
