/**
 * Suggests how a superior can help an organisation with an unmet duty. The text names only possible next steps, with no blame or figures.
 */
import type { GatheringPlanSummary } from './dutiesSuggestion.ts'
import { isGatheringUnderway } from './phases.ts'
import type { LocalizedText } from '../rule.ts'

/**
 * @param planned the period's gatherings of this kind, in any state
 * @param notValid a gathering was held and confirmed without a quorum
 * @param running the period is still open
 */
export function suggestHelp(
  kind: string | null,
  planned: readonly GatheringPlanSummary[],
  notValid: boolean,
  running = false,
): LocalizedText {
  if (kind === null) {
    return {
      zh: '派人指导，把该办的手续一起办了；确有困难的，可以报批延期或例外。',
      en: 'Send somebody to go through the steps with them; where it cannot be done, an extension or exception may be approved.',
    }
  }
  const unconfirmed = planned.find(({ state }) => isGatheringUnderway(state))
  if (unconfirmed !== undefined) {
    return {
      zh: `“${unconfirmed.title}”开过了，只差记录没有确认：帮助书记核对、确认。`,
      en: `“${unconfirmed.title}” was held, only its record is not confirmed: help to check and confirm it.`,
    }
  }
  if (notValid) {
    return {
      zh: '到会人数不足：下一次帮助联系在外和年老体弱的党员线上参加。',
      en: 'It was held with too few people: next time help to reach those away, old or ill, who may join online.',
    }
  }
  if (running) {
    const [next] = planned
    return next === undefined
      ? {
          zh: '这一期还没有安排：打电话一起定个能到齐的日子，也可以与邻近支部合开。',
          en: 'Nothing is planned in this period yet: ring and find a day together when all can come, or hold it with a neighbouring branch.',
        }
      : {
          zh: `已经安排了“${next.title}”：问一问有没有难处，需要时派人参加。`,
          en: `“${next.title}” is planned: ask whether anything stands in the way, and send somebody if need be.`,
        }
  }
  if (planned.length > 0) {
    return {
      zh: '安排过，没有记录：开过的请补录；没有开成的，问一问难在哪里，下一次一起定一个能到齐的日子。',
      en: 'It was planned and is not on record: if it was held, have it recorded; if not, ask what stood in the way and find the day of the next one together.',
    }
  }
  return {
    zh: '没有查到安排：给书记打个电话。开过了，请支部补录；没有开，一起定个日子，也可以和邻近支部合开。',
    en: 'No plan is on record: ring the secretary. If it was held, the branch records it; if not, find a day together, or hold it with a neighbouring branch.',
  }
}
