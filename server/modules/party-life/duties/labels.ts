/** The labels of duties and their states that the contract's vocabularies do not give. */
import { toRecordLabel } from '#contract/party-life/duties'
import type { Words } from '#contract/vocabulary'
import { type CalculatedDuty, forever } from '#rules'

/** Short names by rule id. A rule's own name is a whole sentence. */
export const shortNames: Partial<Record<string, Words>> = {
  'ORG-TERM-REMIND': { zh: '按期换届', en: 'End-of-term election' },
  'ORG-NO-COMMITTEE': { zh: '配备或登记书记', en: 'Appointing or recording a secretary' },
  'ORG-COMMITTEE-MIN': { zh: '设立支委会', en: 'Forming a branch committee' },
  'ORG-BRANCH-MIN': { zh: '调整支部设置', en: 'Regrouping the branch' },
  'ORG-BRANCH-MAX': { zh: '调整支部规模', en: 'Resizing the branch' },
  'ORG-JOINT-UNITS': { zh: '分设联合党支部', en: 'Dividing the joint branch' },
}

/** Names the state of an open duty for which 即将到期 is wrong: its period has ended, or it has no deadline. A term has none if it ended before go-live. */
export function findStateName({
  ruleId,
  state,
  periodEnd,
  isToRecord,
}: Pick<CalculatedDuty, 'ruleId' | 'state' | 'periodEnd'> & { isToRecord: boolean }): Words | undefined {
  if (isToRecord) return toRecordLabel
  if (state !== 'DUE_SOON' || periodEnd !== forever) return undefined
  return ruleId === 'ORG-TERM-REMIND' ? { zh: '已届满', en: 'Term ended' } : { zh: '待办理', en: 'Pending' }
}
