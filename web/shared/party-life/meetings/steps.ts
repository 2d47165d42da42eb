/** Steps of a gathering that are taken by one button, on phone and console. What may be done is the platform's word (`may`). */
import { notifyGathering, startGathering, takeBackStart } from '#contract/party-life/meetings'
import { archiveGathering } from '#contract/party-life/record'
import type { GatheringStep } from '#contract/steps'
import { beginsFrom, isPast, useMayBegin } from './begin.ts'
import { showMoment } from '../../dates.ts'
import { type Gathering, useStep } from './gathering.ts'
import { useLanguage, useT } from '../../i18n.ts'

/** Past this much of the plan, the meeting was held on paper or without a signal and is written up afterwards. */
const writtenUpMilliseconds = 1_800_000

/** What is written up afterwards began when it was planned to; otherwise it begins now. */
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
    /** Whoever was told hears of a new time by itself, and nobody is invited to what is over. */
    notify: can('notify') && state === 'PLANNED' && !past && (() => run(notifyGathering, {})),
    start: can('start') && begins && (() => run(startGathering, { body: { at: startOf(plannedStart) } })),
    /** What the button that starts it says, where it is over already. */
    writesUp: past ? t('shared.begin.writeUp') : undefined,
    /** When it may be started, while it is too early. */
    later: can('start') && !begins && t('shared.begin.from', { time: showMoment(beginsFrom(plannedStart), language) }),
    /** Also the way back from a start just made. */
    takeBack: () => run(takeBackStart, {}),
    archive: can('archive') && (() => run(archiveGathering, {})),
  }
}
