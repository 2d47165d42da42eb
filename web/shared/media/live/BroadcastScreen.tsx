/** What a viewer sees: the stand-by picture, the live signal or the replay. */
import { type ReactElement, useEffect, useState } from 'react'
import { getPlayback } from '#contract/media/playback'
import { formatDateTime } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { Cover } from '../../illustrations/Cover.tsx'
import { useOperation } from '../../query.ts'
import { MediaPlayer, Player } from '../player/Player.tsx'
import { type Broadcast, isLate } from './broadcast.ts'
import './live.css'

const maxDelayMilliseconds = 15_000

/** @param autoPlay false where the sound would feed back into the microphone */
export function BroadcastScreen({ broadcast, autoPlay = true }: { broadcast: Broadcast; autoPlay?: boolean }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { id, title, state, hlsUrl, hasReplay, replayAssetId, startsAt } = broadcast
  // Viewers are some seconds behind, so after a normal end the player finishes its stream.
  const [playingUrl, setPlayingUrl] = useState<string | null>(null)
  const wantedUrl = hlsUrl ?? (hasReplay && autoPlay ? playingUrl : null)
  if (wantedUrl !== playingUrl) setPlayingUrl(wantedUrl)
  useEffect(() => {
    // A paused player would never end.
    const timer = hasReplay ? setTimeout(() => setPlayingUrl(null), maxDelayMilliseconds) : undefined
    return () => clearTimeout(timer)
  }, [hasReplay])
  if (wantedUrl !== null)
    return (
      <Player isLive autoPlay={autoPlay} source={{ id, title, kind: 'VIDEO', hlsUrl: wantedUrl }} onEnded={() => setPlayingUrl(null)} />
    )
  if (replayAssetId !== null) return <Replay broadcast={broadcast} assetId={replayAssetId} />
  const phase = hasReplay ? 'preparing' : isLate(broadcast) ? 'late' : state
  return <Standby broadcast={broadcast} text={t(`live.screen.${phase}`, { time: formatDateTime(startsAt, language) })} />
}

function Replay({ broadcast, assetId }: { broadcast: Broadcast; assetId: string }): ReactElement {
  const t = useT()
  const [isPlayable, setPlayable] = useState(false)
  const { isSuccess } = useOperation(getPlayback, { params: { assetId } }, { enabled: !isPlayable, refetchInterval: 3000 })
  if (isSuccess && !isPlayable) setPlayable(true)
  return isPlayable ? <MediaPlayer assetId={assetId} /> : <Standby broadcast={broadcast} text={t('live.screen.preparing')} />
}

function Standby({ broadcast, text }: { broadcast: Broadcast; text: string }): ReactElement {
  return (
    <div className="live-standby">
      <StandbyPicture broadcast={broadcast} />
      <p role="status">{text}</p>
    </div>
  )
}

export const StandbyPicture = ({ broadcast: { standbyUrl, title } }: { broadcast: Broadcast }): ReactElement =>
  standbyUrl === null ? <Cover title={title} /> : <img className="illustration" src={standbyUrl} alt="" loading="lazy" />
