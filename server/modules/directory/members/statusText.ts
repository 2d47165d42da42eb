/** Words a change of status for a preview or an approver. */
import { contacts, memberships, mobilities, stages, standingItems } from '#contract/directory/members'
import type { LocalizedText } from '#platform'
import type { StatusValues } from './currentStatus.ts'

type StatusField = keyof StatusValues

const fieldLabels: Record<StatusField, [zh: string, en: string, values?: Readonly<Record<string, LocalizedText>>]> = {
  stage: ['人员类别', 'stage', stages.words],
  membership: ['党籍', 'membership', memberships.words],
  joinedOn: ['入党日期', 'joined on'],
  fullMemberOn: ['转正日期', 'full member since'],
  contact: ['联系情况', 'contact', contacts.words],
  lostContactSince: ['失去联系日期', 'out of contact since'],
  mobility: ['流动情况', 'mobility', mobilities.words],
}

function describeField(item: StatusField, before: StatusValues, after: StatusValues): LocalizedText {
  const [zh, en, values] = fieldLabels[item]
  const labelOf = ({ [item]: value }: StatusValues): LocalizedText => values?.[value ?? ''] ?? { zh: value ?? '空', en: value ?? 'empty' }
  const [was, is] = [labelOf(before), labelOf(after)]
  return { zh: `${zh}由“${was.zh}”改为“${is.zh}”`, en: `${en} from “${was.en}” to “${is.en}”` }
}

/** Lists each changed field with both values, without a full stop. Empty if none has changed. */
export function describeStatusChange(before: StatusValues, after: StatusValues): LocalizedText {
  const fields = standingItems.filter((item) => before[item] !== after[item]).map((item) => describeField(item, before, after))
  return { zh: fields.map(({ zh }) => zh).join('，'), en: fields.map(({ en }) => en).join(', ') }
}
