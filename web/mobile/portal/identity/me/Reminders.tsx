/** Notification settings: muted topics and the channels of the daily digest. */
import { useState } from 'react'
import type { z } from 'zod'
import {
  type Channels,
  getChannels,
  getNotificationChoices,
  putNotificationChoices,
  putPush,
  putSms,
  removePush,
} from '#contract/portal/notifications'
import type { ReturnsOf } from '#contract/operation'
import { formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useAction, useIsSaving, useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Failed, Loading } from '../../../../shared/states.tsx'
import { postHasPermission } from '../../../party-life/meetings/meeting/gathering.ts'
import { Page } from '../../../ui/Page.tsx'
import { Switch } from '../../../ui/Switch.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { canPush, subscribeToPush, unsubscribeFromPush } from './push.ts'

type Choices = ReturnsOf<typeof getNotificationChoices>

/** Topics that can be muted, with their notification kinds. `office` topics are shown only to officers. */
const topics = [
  { name: 'notice', kinds: ['meetings.notice', 'reviews.notice'], office: false },
  { name: 'duty', kinds: ['duties.reminder', 'cases.due'], office: false },
  { name: 'study', kinds: ['study.question', 'study.answer'], office: false },
  { name: 'leave', kinds: ['meetings.leave', 'meetings.contribution', 'sync.conflict'], office: true },
] as const

export function Reminders() {
  const t = useT()
  const choices = useOperation(getNotificationChoices, {})
  const channels = useOperation(getChannels, {})
  const failed = [choices, channels].find(({ data, error }) => data === undefined && error)
  return (
    <Page title={t('mobile.reminders.title')} back="/me">
      {failed?.error ? (
        <Failed problem={failed.error} retry={() => void failed.refetch()} />
      ) : choices.data === undefined || channels.data === undefined ? (
        <Loading />
      ) : (
        <>
          <TopicSettings choices={choices.data} />
          <ChannelSettings choices={choices.data} channels={channels.data} />
        </>
      )}
      <p className="note">{t('mobile.reminders.night')}</p>
    </Page>
  )
}

function TopicSettings({ choices }: { choices: Choices }) {
  const t = useT()
  const { post } = useSession()
  const { run, problem } = useAction(putNotificationChoices)
  const isSaving = useIsSaving()
  return (
    <section aria-labelledby="what">
      <h2 id="what">{t('mobile.reminders.what')}</h2>
      <div className="card switches">
        {topics
          .filter(({ office }) => !office || postHasPermission(post, 'write:gathering'))
          .map(({ name, kinds }) => (
            <Switch
              key={name}
              name={t(`mobile.reminders.${name}`)}
              on={!kinds.every((kind) => choices.muted.includes(kind))}
              disabled={isSaving}
              onChange={(on) => {
                const others = choices.muted.filter((kind) => !kinds.some((each) => each === kind))
                void run({ body: { ...choices, muted: on ? others : [...others, ...kinds] } }).catch(() => {})
              }}
            />
          ))}
      </div>
      <ErrorMessage problem={problem} />
    </section>
  )
}

function ChannelSettings({ choices, channels }: { choices: Choices; channels: z.output<typeof Channels> }) {
  const t = useT()
  const language = useLanguage()
  const digest = useAction(putNotificationChoices)
  const isSaving = useIsSaving()
  const sms = useAction(putSms)
  const { me } = useSession()
  return (
    <section aria-labelledby="where">
      <h2 id="where">{t('mobile.reminders.where')}</h2>
      <div className="card switches">
        <Switch
          name={t('mobile.reminders.digest')}
          hint={t('mobile.reminders.digestHint')}
          on={choices.digest}
          disabled={isSaving}
          onChange={(on) => void digest.run({ body: { ...choices, digest: on } }).catch(() => {})}
        />
        {choices.digest && (
          <>
            <PushSwitch channels={channels} />
            {me.withoutSms !== true && (
              <Switch
                name={t('mobile.reminders.sms')}
                hint={t(channels.onlyShown ? 'mobile.reminders.smsShown' : 'mobile.reminders.smsHint')}
                on={channels.sms}
                disabled={sms.busy}
                onChange={(on) => void sms.run({ body: { on } }).catch(() => {})}
              />
            )}
          </>
        )}
      </div>
      <ErrorMessage problem={digest.problem ?? sms.problem} />
      {channels.messages.length > 0 && (
        <ul className="rows card" aria-label={t('mobile.reminders.messages')}>
          {channels.messages.map(({ id, at, text }) => (
            <li key={id}>
              <div>
                <span>
                  {text}
                  <small>{formatDateTime(at, language)}</small>
                </span>
              </div>
            </li>
          ))}
        </ul>
      )}
    </section>
  )
}

function PushSwitch({ channels }: { channels: z.output<typeof Channels> }) {
  const t = useT()
  const putting = useAction(putPush)
  const removing = useAction(removePush)
  const [failure, setFailure] = useState<'refused' | 'failed'>()

  async function change(on: boolean) {
    setFailure(undefined)
    if (!on) {
      await unsubscribeFromPush()
      await removing.run({})
      return
    }
    const subscription = await subscribeToPush(channels.pushKey)
    if (typeof subscription === 'string') setFailure(subscription)
    else await putting.run({ body: subscription })
  }

  return (
    <>
      <Switch
        name={t('mobile.reminders.push')}
        hint={t(canPush() ? 'mobile.reminders.pushHint' : 'mobile.reminders.pushNone')}
        on={channels.push}
        disabled={putting.busy || removing.busy || !canPush()}
        onChange={(on) => void change(on).catch(() => {})}
      />
      {failure !== undefined && (
        <p className="wrong" role="alert">
          {t(`mobile.reminders.push_${failure}`)}
        </p>
      )}
      <ErrorMessage problem={putting.problem ?? removing.problem} />
    </>
  )
}
