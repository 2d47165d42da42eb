/** Shows a gathering's state as text with an icon, so that it does not depend on colour. */
import { gatheringStates, notifyGathering } from '#contract/party-life/meetings'
import { useT } from '../../../../shared/i18n.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import type { State } from './gathering.ts'

/** SVG paths for a circle that fills as the gathering progresses. `symbolPaths` adds a tick when confirmed or a cross when cancelled. */
const fillPaths: Record<State, string> = {
  PLANNED: '',
  NOTIFIED: 'M8 8V3.5A4.5 4.5 0 0 1 12.5 8z',
  POSTPONED: 'M8 8V3.5A4.5 4.5 0 0 1 12.5 8z',
  IN_PROGRESS: 'M8 3.5a4.5 4.5 0 0 1 0 9z',
  DRAFT_MINUTES: 'M8 8V3.5A4.5 4.5 0 1 1 3.5 8z',
  CONFIRMED: '',
  ARCHIVED: '',
  CANCELLED: '',
}
const symbolPaths: Partial<Record<State, string>> = {
  CONFIRMED: 'm4.8 8.2 2.2 2.2 4.2-4.6',
  ARCHIVED: 'm4.8 8.2 2.2 2.2 4.2-4.6',
  CANCELLED: 'm5.6 5.6 4.8 4.8m0-4.8-4.8 4.8',
}

/** @param id the gathering's ID, used to check whether its notice is still in the outbox */
export function GatheringStateLabel({ state, id, late = false }: { state: State; id: string; late?: boolean }) {
  const t = useT()
  const { waiting, reached } = useSync()
  const isNoticeQueued =
    !reached && waiting.some(({ operation, params }) => operation === notifyGathering.id && params['gatheringId'] === id)
  return (
    <span className={`state state-${state.toLowerCase()}`}>
      <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true" focusable="false">
        <circle cx="8" cy="8" r="6.6" fill="none" stroke="currentColor" strokeWidth="1.5" />
        <path d={fillPaths[state]} fill="currentColor" />
        <path d={symbolPaths[state]} fill="none" stroke="currentColor" strokeWidth="1.6" strokeLinecap="round" strokeLinejoin="round" />
      </svg>
      <span>
        {isNoticeQueued ? t('mobile.meeting.untold') : t(gatheringStates.words[state])}
        {late && <>（{t('mobile.meeting.late')}）</>}
      </span>
    </span>
  )
}
