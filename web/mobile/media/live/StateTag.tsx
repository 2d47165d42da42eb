import type { ReactElement } from 'react'
import { broadcastStates } from '#contract/media/live'
import { useT } from '../../../shared/i18n.ts'
import type { Broadcast } from '../../../shared/media/live/broadcast.ts'

export function StateTag({ broadcast: { state, hasReplay } }: { broadcast: Broadcast }): ReactElement {
  const t = useT()
  return <span className={state === 'LIVE' ? 'tag live-now' : 'tag'}>{t(hasReplay ? 'live.replay' : broadcastStates.words[state])}</span>
}
