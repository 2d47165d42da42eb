/** One broadcast: its picture and details, and for its organisers the studio. */
import { LeftOutlined } from '@ant-design/icons'
import { Alert, Card, Flex } from 'antd'
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import { broadcastAudiences, broadcastStates } from '#contract/media/live'
import { translate, useLanguage, useT } from '../../../shared/i18n.ts'
import { type Broadcast, formatPlannedTime, isOpen, useBroadcast, watchTogetherHref } from '../../../shared/media/live/broadcast.ts'
import { BroadcastScreen } from '../../../shared/media/live/BroadcastScreen.tsx'
import { useSession } from '../../../shared/session.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import type { Tone } from '../../ui/list/StatusBadge.tsx'
import { renderStatus, type Status } from '../../ui/list/renderCell.tsx'
import { PlaceLink } from '../../ui/PlaceLink.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { BroadcastForm } from './BroadcastForm.tsx'
import { Controls } from './Controls.tsx'
import { BrowserSource, Copyable, Preview, RtmpSource } from './Sources.tsx'
import { useStudio } from './useStudio.ts'

const tones: Record<Broadcast['state'], Tone> = { SCHEDULED: 'wait', LIVE: 'accent', ENDED: 'ok', CUT_OFF: 'bad', CANCELLED: 'calm' }

export const describeBroadcastState = ({ state }: Pick<Broadcast, 'state'>): Status => [
  tones[state],
  translate(broadcastStates.words[state]),
]

export function BroadcastPage({ broadcastId }: { broadcastId: string }): ReactElement {
  const t = useT()
  const request = useBroadcast(broadcastId)
  return (
    <div className="page">
      <Flex vertical gap={12}>
        <Link className="back" href="/live">
          <LeftOutlined aria-hidden /> {t('live.back')}
        </Link>
        <QueryBoundary request={request}>{(broadcast) => <Content key={broadcast.id} broadcast={broadcast} />}</QueryBoundary>
      </Flex>
    </div>
  )
}

function Content({ broadcast }: { broadcast: Broadcast }): ReactElement {
  const t = useT()
  const studio = useStudio(broadcast)
  const [isEditing, setEditing] = useState(false)
  const { id, organisationId, control } = broadcast
  const maySend = control !== null && isOpen(broadcast)
  const stopEditing = () => setEditing(false)
  return (
    <div className="columns">
      <Flex vertical gap={16}>
        <Card title={<h2>{broadcast.title}</h2>} extra={renderStatus(describeBroadcastState(broadcast))}>
          {studio.stream === undefined ? <BroadcastScreen broadcast={broadcast} autoPlay={!maySend} /> : <Preview stream={studio.stream} />}
        </Card>
        {maySend && control.hasSourceFailed && <Alert type="error" showIcon title={t('live.studio.failed')} />}
        {maySend && <BrowserSource studio={studio} />}
      </Flex>
      <Flex vertical gap={16}>
        <Card title={<h2>{t('live.details')}</h2>}>
          {isEditing && maySend ? (
            <BroadcastForm params={{ organisationId, broadcastId: id }} before={broadcast} onDone={stopEditing} onLeave={stopEditing} />
          ) : (
            <Flex vertical gap={12}>
              <Details broadcast={broadcast} />
              {control !== null && <Controls broadcast={broadcast} studio={studio} onEdit={() => setEditing(true)} />}
            </Flex>
          )}
        </Card>
        {maySend && <RtmpSource broadcast={broadcast} />}
      </Flex>
    </div>
  )
}

function Details({ broadcast }: { broadcast: Broadcast }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const lectureHref = watchTogetherHref(broadcast, useSession().post)
  return (
    <>
      <DescriptionList
        facts={[
          [t('live.speaker'), broadcast.speaker],
          [t('live.time'), formatPlannedTime(broadcast, language)],
          [t('live.organiser'), broadcast.organisationName],
          [t('live.audience'), t(broadcastAudiences.words[broadcast.audience])],
          [t('live.announcement'), broadcast.announcement],
          [t('live.viewerLink'), <Copyable key="link" text={`${location.origin}/live/${broadcast.id}`} />],
          broadcast.state === 'CUT_OFF' && broadcast.control !== null && [t('live.cutOffReason'), broadcast.control.cutOffReason],
        ]}
      />
      {lectureHref !== undefined && <PlaceLink href={lectureHref}>{t('live.watchTogether')}</PlaceLink>}
    </>
  )
}
