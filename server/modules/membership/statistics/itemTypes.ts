/** The fields of the national roster that hold codes or dates. */
import { educations, ethnicities } from '#contract/codes'
import { genders, memberships, stages } from '#contract/directory/members'
import type { NationalItem } from '#contract/membership/national'
import { type Vocabulary, vocabulary } from '#contract/vocabulary'

const yesNo = vocabulary({ yes: { zh: '是', en: 'Yes' }, no: { zh: '否', en: 'No' } })

export const vocabularies: Partial<Record<NationalItem, Vocabulary>> = {
  gender: genders,
  ethnicity: ethnicities,
  education: educations,
  stage: stages,
  membership: memberships,
  isLost: yesNo,
  isAway: yesNo,
}

export const dateItems: ReadonlySet<NationalItem> = new Set(['bornOn', 'joinedOn', 'fullMemberOn', 'lostContactSince'] as const)
