/** One broadcast: its announcement, signal or replay. */
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { broadcastAudiences } from '#contract/media/live'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { formatPlannedTime, useBroadcast, watchTogetherHref } from '../../../shared/media/live/broadcast.ts'
import { BroadcastScreen } from '../../../shared/media/live/BroadcastScreen.tsx'
import { useKnownUser } from '../../../shared/session.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Section } from '../../ui/Section.tsx'
import { Unavailable } from '../../ui/Unavailable.tsx'
import { StateTag } from './StateTag.tsx'

export function LivePage({ broadcastId }: { broadcastId: string }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const post = useKnownUser()?.post
  const request = useBroadcast(broadcastId)
  const lectureHref = request.data && watchTogetherHref(request.data, post)
  if (request.error?.code === 'NOT_FOUND')
    return (
      <Page title={t('live.title')} back="/live">
        <Unavailable />
      </Page>
    )
  return (
    <Page title={t('live.title')} back="/live">
      <QueryBoundary request={request}>
        {(broadcast) => (
          <>
            <BroadcastScreen broadcast={broadcast} />
            <section className="card">
              <h2>
                {broadcast.title} <StateTag broadcast={broadcast} />
              </h2>
              <Facts
                rows={[
                  [t('live.speaker'), broadcast.speaker],
                  [t('live.time'), formatPlannedTime(broadcast, language)],
                  [t('live.organiser'), broadcast.organisationName],
                  [t('live.audience'), t(broadcastAudiences.words[broadcast.audience])],
                ]}
              />
            </section>
            {lectureHref !== undefined && (
              <Link href={lectureHref} className="button">
                {t('live.watchTogether')}
              </Link>
            )}
            {broadcast.announcement !== '' && (
              <Section title={t('live.announcement')}>
                <p className="prose">{broadcast.announcement}</p>
              </Section>
            )}
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}
