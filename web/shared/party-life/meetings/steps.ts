/** One-button actions on a gathering, shared by both apps. The server decides which are allowed (`may`). */
import { notifyGathering, startGathering, takeBackStart } from '#contract/party-life/meetings'
import { archiveGathering } from '#contract/party-life/record'
import type { GatheringStep } from '#contract/steps'
import { beginsFrom, isPast, useMayBegin } from './begin.ts'
import { showMoment } from '../../dates.ts'
import { type Gathering, useStep } from './gathering.ts'
import { useLanguage, useT } from '../../i18n.ts'

/** A start this long after the planned time means that the meeting was held on paper or offline and is being recorded afterwards. */
const writtenUpMilliseconds = 1_800_000

/** Returns the planned time for a meeting that is recorded afterwards, and otherwise the current time. */
const startOf = (planned: string): string => (Date.parse(planned) < Date.now() - writtenUpMilliseconds ? planned : new Date().toISOString())

export function useSteps(gathering: Gathering) {
  const t = useT()
  const language = useLanguage()
  const { run, busy, problem } = useStep(gathering)
  const { state, plannedStart, may } = gathering
  const begins = useMayBegin(plannedStart)
  const can = (step: GatheringStep) => may.includes(step)
  const past = isPast(plannedStart)
  return {
    busy,
    problem,
    can,
    /** Offered only once, because notified members are told of changes automatically. Not offered for a past day. */
    notify: can('notify') && state === 'PLANNED' && !past && (() => run(notifyGathering, {})),
    start: can('start') && begins && (() => run(startGathering, { body: { at: startOf(plannedStart) } })),
    /** The start button's label if the planned day has passed. */
    writesUp: past ? t('shared.begin.writeUp') : undefined,
    /** A message with the earliest start time, while it is too early to start. */
    later: can('start') && !begins && t('shared.begin.from', { time: showMoment(beginsFrom(plannedStart), language) }),
    /** Undoes a start, including one that was just made. */
    takeBack: () => run(takeBackStart, {}),
    archive: can('archive') && (() => run(archiveGathering, {})),
  }
}
