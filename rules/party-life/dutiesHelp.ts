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
      zh: '建议派员指导办理；确有困难的，可报批延期或例外。',
      en: 'Send staff to assist. An extension or exemption may be requested if needed.',
    }
  }
  const unconfirmed = planned.find(({ state }) => isGatheringUnderway(state))
  if (unconfirmed !== undefined) {
    return {
      zh: `“${unconfirmed.title}”已召开，会议记录待确认，请协助书记核对确认。`,
      en: `“${unconfirmed.title}” was held. Help the secretary check and confirm the minutes.`,
    }
  }
  if (notValid) {
    return {
      zh: '到会人数不足，建议组织外出及年老体弱党员线上参会。',
      en: 'No quorum. Help members who are away, elderly or ill to attend online.',
    }
  }
  if (running) {
    const [next] = planned
    return next === undefined
      ? {
          zh: '本期尚未安排，建议联系支部确定日期，或与邻近支部联合开展。',
          en: 'Not yet scheduled. Agree a date with the branch or arrange a joint meeting with a nearby branch.',
        }
      : {
          zh: `已安排“${next.title}”，建议了解筹备情况，必要时派员参加。`,
          en: `“${next.title}” is scheduled. Check on preparations and send staff if needed.`,
        }
  }
  if (planned.length > 0) {
    return {
      zh: '已安排但无会议记录。已召开的请补录；未召开的请了解原因并重新安排。',
      en: 'Scheduled but no minutes found. If held, have it recorded; otherwise find out why and reschedule.',
    }
  }
  return {
    zh: '暂无安排，请联系支部书记。已召开的请补录；未召开的请确定日期，或与邻近支部联合开展。',
    en: 'Not scheduled. Contact the secretary. If held, have it recorded; otherwise set a date or arrange a joint meeting.',
  }
}
