/** One-button actions on a gathering, shared by both apps. The server decides which are allowed (`may`). */
import { notifyGathering, startGathering, takeBackStart } from '#contract/party-life/meetings'
import { archiveGathering } from '#contract/party-life/record'
import type { GatheringStep } from '#contract/steps'
import { earliestStart, isPast, useMayBegin } from './startTime.ts'
import { formatDateTime } from '../../dates.ts'
import { type Gathering, useGatheringMutation } from './gathering.ts'
import { useLanguage, useT } from '../../i18n.ts'

/** A start this long after the planned time means that the meeting was held on paper or offline and is being recorded afterwards. */
const lateStartMilliseconds = 1_800_000

/** Returns the planned time for a meeting that is recorded afterwards, and otherwise the current time. */
const actualStartFor = (planned: string): string =>
  Date.parse(planned) < Date.now() - lateStartMilliseconds ? planned : new Date().toISOString()

export function useGatheringActions(gathering: Gathering) {
  const t = useT()
  const language = useLanguage()
  const { run, busy, problem } = useGatheringMutation(gathering)
  const { state, plannedStart, may } = gathering
  const canStartNow = useMayBegin(plannedStart)
  const can = (step: GatheringStep) => may.includes(step)
  const past = isPast(plannedStart)
  return {
    busy,
    problem,
    can,
    /** Offered only once, because notified members are told of changes automatically. Not offered for a past day. */
    notify: can('notify') && state === 'PLANNED' && !past && (() => run(notifyGathering, {})),
    start: can('start') && canStartNow && (() => run(startGathering, { body: { at: actualStartFor(plannedStart) } })),
    /** The start button's label if the planned day has passed. */
    writesUp: past ? t('shared.begin.writeUp') : undefined,
    /** A message with the earliest start time, while it is too early to start. */
    later: can('start') && !canStartNow && t('shared.begin.from', { time: formatDateTime(earliestStart(plannedStart), language) }),
    /** Undoes a start, including one that was just made. */
    takeBack: () => run(takeBackStart, {}),
    archive: can('archive') && (() => run(archiveGathering, {})),
  }
}
