/** Sync status page: queued offline commands, their results, and the age and size of the offline cache. */
import { useState } from 'react'
import { Link } from 'wouter'
import { outcomes } from '#contract/portal/sync'
import { dayOf, showDay, showMoment } from '../../../shared/dates.ts'
import { type Language, useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import type { Told, Waiting } from '../../../shared/offline/exchange.ts'
import { readTold, sync } from '../../../shared/offline/offline.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useSession } from '../../../shared/session.tsx'
import { may } from '../../party-life/meetings/meeting/gathering.ts'
import { Facts } from '../../ui/Facts.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Page } from '../../ui/Page.tsx'
import { Sure } from '../../ui/Sure.tsx'
import { aboutAct } from './aboutAct.ts'
import { holdsWords, pageOf } from './kinds.ts'
import { showAsOf } from './SyncStatusBar.tsx'
import { wordsIn } from './wordsIn.ts'

/** Warn if the device clock is off by more than this. */
const wrongClockMilliseconds = 60_000
const monthsKept = 13

export function Outbox() {
  const t = useT()
  const { post } = useSession()
  const { waiting, told, reached } = useSync()
  return (
    <Page title={t('mobile.sync.title')} back="/me">
      <Kept />
      <section>
        <h2>{t('mobile.sync.waitingTitle', { count: waiting.length })}</h2>
        {waiting.length === 0 ? (
          <p className="nothing">{t('mobile.sync.nothingWaits')}</p>
        ) : (
          <>
            <ul className="rows card">
              {waiting.map((act) => (
                <li key={act.id}>
                  <Line act={act} />
                </li>
              ))}
            </ul>
            <p className="note">{t(reached ? 'mobile.sync.sendsItself' : 'mobile.sync.sendsLater')}</p>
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
          {told.map((each) => (
            <Became key={each.act.id} told={each} />
          ))}
        </section>
      )}
      {post !== null && may(post, 'write:gathering', post.organisationId) && (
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
function Line({ act }: { act: Waiting }) {
  const t = useT()
  const language = useLanguage()
  return (
    <div>
      <span>
        {aboutAct(act, t)}
        <small>{t('mobile.sync.writtenAt', { time: showMoment(act.deviceAt, language) })}</small>
      </span>
    </div>
  )
}

/** Shows the result of a command that needs the user's attention. Rejected input is kept until the user resends or discards it. */
function Became({ told: { act, receipt } }: { told: Told }) {
  const t = useT()
  const [leaving, setLeaving] = useState(false)
  const refused = receipt.outcome === 'REFUSED'
  const writing = refused && holdsWords(act)
  const words = writing ? wordsIn(act.body) : []
  const putAway = () => void readTold(act.id)
  return (
    <article className="card">
      <p>
        <b>{aboutAct(act, t)}</b>
      </p>
      <p className={refused ? 'late' : 'wait'}>{t(outcomes.words[receipt.outcome])}</p>
      <Why receipt={receipt} />
      {words.length > 0 && (
        <details>
          <summary>{t('mobile.sync.whatYouWrote')}</summary>
          {words.map((line, n) => (
            <p key={`${n} ${line}`} className="prose">
              {line}
            </p>
          ))}
        </details>
      )}
      <div className="card-acts">
        {refused && (
          <Link href={pageOf(act)} className="button small">
            {t(writing ? 'mobile.sync.again' : 'mobile.duty.look')}
          </Link>
        )}
        <button
          type="button"
          className={refused ? 'text quiet' : 'button outline small'}
          onClick={writing ? () => setLeaving(true) : putAway}
        >
          {t(writing ? 'mobile.sync.giveUp' : 'mobile.sync.understood')}
        </button>
      </div>
      {leaving && (
        <Sure
          title={t('mobile.sync.giveUp')}
          act={t('mobile.sync.giveUpSure')}
          back={t('mobile.sync.keep')}
          busy={false}
          problem={null}
          onAct={putAway}
          onClose={() => setLeaving(false)}
        >
          <p>{t('mobile.sync.giveUpAbout', { what: aboutAct(act, t) })}</p>
        </Sure>
      )}
    </article>
  )
}

/** Shows the field errors if there are any, otherwise the overall message. */
function Why({ receipt: { problem, said } }: { receipt: Told['receipt'] }) {
  const localize = useLocalize()
  const title = problem === null ? said : problem.title
  if (problem !== null && problem.fields.length > 0) return problem.fields.map(({ path, message }) => <p key={path}>{message}</p>)
  return title === null ? null : <p>{localize(title)}</p>
}

/** Formats a clock offset in the largest unit that fits: 2 天, 3 小时, 20 分钟. */
function spanOf(offsetMs: number, language: Language): string {
  const minutes = Math.abs(offsetMs) / 60_000
  const [unit, length] = minutes >= 1440 ? (['day', 1440] as const) : minutes >= 60 ? (['hour', 60] as const) : (['minute', 1] as const)
  const shown = new Intl.NumberFormat(language === 'zh' ? 'zh-CN' : 'en', { style: 'unit', unit, unitDisplay: 'long' })
  return shown.format(Math.round(minutes / length))
}

/** Shows the offline cache's age, size and date range, and any clock or storage warning. */
function Kept() {
  const t = useT()
  const language = useLanguage()
  const { asOf, entries, offsetMs, tight, bytes } = useSync()
  const bounds = (months: number) => {
    const day = new Date(`${dayOf(new Date())}T00:00:00Z`)
    day.setUTCMonth(day.getUTCMonth() + months)
    return showDay(day.toISOString().slice(0, 10), language)
  }
  const off = offsetMs !== null && Math.abs(offsetMs) > wrongClockMilliseconds
  return (
    <section>
      <Facts
        rows={[
          [t('mobile.sync.fresh'), asOf === null ? t('mobile.sync.never') : <time dateTime={asOf}>{showAsOf(asOf, language, t)}</time>],
          [t('mobile.sync.covers'), t('mobile.sync.coversDays', { from: bounds(-monthsKept), until: bounds(monthsKept) })],
          [t('mobile.sync.entries'), t('mobile.sync.entriesOf', { count: entries })],
          [t('mobile.sync.size'), bytes === null ? null : t('mobile.sync.megabytes', { count: Math.ceil(bytes / 1e6) })],
        ]}
      />
      {off && (
        <p className="note late">
          {t(offsetMs > 0 ? 'mobile.sync.clockBehind' : 'mobile.sync.clockAhead', { span: spanOf(offsetMs, language) })}
        </p>
      )}
      {tight && <p className="note late">{t('mobile.sync.tightHint')}</p>}
      <p className="note">{t('mobile.sync.sealed')}</p>
    </section>
  )
}
