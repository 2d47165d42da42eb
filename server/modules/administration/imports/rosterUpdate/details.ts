/** Details that a row would overwrite. None is selected by default, because a file does not say whether its value is the newer one. */
import { educations, ethnicities } from '#contract/codes'
import { genders } from '#contract/directory/members'
import { plainItems } from '#contract/membership/national'
import type { Words } from '#contract/vocabulary'
import type { MemberPlan } from '#modules/directory/members'
import { maskPhone } from '#rules'
import { rosterFields } from '../kinds/rosterFormatFields.ts'
import { type Change, createChange, dateFrom, type Detail, type Subject } from './comparison.ts'

type StoredPlan = Extract<MemberPlan, { stored: unknown }>

/** The correction of an identity number covers these fields. */
export const followsIdentity = (detail: Detail | undefined): boolean => ['name', 'bornOn', 'gender'].includes(detail?.field ?? '')

const codeNames: Partial<Record<Detail['field'], Record<string, Words>>> = {
  gender: genders.words,
  ethnicity: ethnicities.words,
  education: educations.words,
}

/** Filling an empty field overwrites nothing. */
const listOverwrites = ({ stored, changes }: StoredPlan): Detail[] =>
  plainItems.flatMap((field) => {
    const [before, after] = [stored[field], changes[field]]
    return before && after && before !== after ? { field, before, after } : []
  })

/** Returns the name of a field, as in the roster's heading. */
export const headingOf = (field: Detail['field']): Words | undefined => rosterFields.find(({ key }) => key === field)?.heading

function describeDetail({ field, before, after }: Detail): Words {
  const heading = headingOf(field)
  const values = (language: 'zh' | 'en') =>
    [before, after].map((value) => (field === 'phone' ? maskPhone(value) : (codeNames[field]?.[value]?.[language] ?? value))).join(' → ')
  return { zh: `${heading?.zh}：${values('zh')}`, en: `${heading?.en}: ${values('en')}` }
}

/** Lists one change per field. */
export const listDetailChanges = (plan: StoredPlan, subject: Subject, today: string): Change[] =>
  listOverwrites(plan).map((detail) =>
    createChange('DETAIL', subject, {
      ...dateFrom(today, today),
      actions: ['REPLACED'],
      selected: false,
      detail,
      notes: [describeDetail(detail)],
    }),
  )

/** Removes from a plan each overwrite that is not selected, or whose stored value has changed since the comparison. */
export function keepSelectedDetails(plan: StoredPlan, changes: readonly Change[]): void {
  const isCorrected = changes.some(({ action, outcome }) => action === 'CORRECTED' && outcome === 'applied')
  for (const overwrite of listOverwrites(plan)) {
    const { field, before } = overwrite
    const isSelected = changes.some(({ selected, detail }) => selected && detail?.field === field && detail.before === before)
    if (isSelected || (isCorrected && followsIdentity(overwrite))) continue
    delete plan.changes[field]
    if (field === 'bornOn') plan.monthOnly = plan.stored.monthOnly
  }
  if (Object.keys(plan.changes).length === 0) plan.outcome = 'unchanged'
}

/** Checks whether the record has the file's value once the plan is stored. */
export const storesDetail = (plan: MemberPlan, { field, after }: Detail): boolean =>
  'stored' in plan && (plan.changes[field] ?? plan.stored[field]) === after
