import type { z } from 'zod'
import type { MemberInput } from '#contract/directory/members'
import type { Member } from './member.ts'

export type MemberFormValues = z.output<typeof MemberInput>

/** A member's unmasked identity and phone numbers. */
export interface RevealedNumbers {
  identityNumber: string
  phone: string | null
}

/** Defaults for a new member. Most are full members who are in contact and live locally. */
export const newMemberDefaults: MemberFormValues = {
  name: '',
  gender: '1',
  identityNumber: '',
  ethnicity: '01',
  bornOn: '',
  education: '61',
  stage: 'FULL',
  joinedOn: null,
  fullMemberOn: null,
  branchSince: null,
  work: '',
  phone: null,
  landline: '',
  address: '',
  membership: 'NORMAL',
  contact: 'IN_CONTACT',
  lostContactSince: null,
  mobility: 'RESIDENT',
  flowDestination: '',
  groupId: null,
  reason: '',
}

/** Converts a stored member to form values. */
export function toMemberFormValues(member: Member, numbers: RevealedNumbers): MemberFormValues {
  const { name, gender, ethnicity, bornOn, education, stage, joinedOn, fullMemberOn, branchSince, work, landline, address } = member
  const { membership, contact, lostContactSince, mobility, flowDestination, groupId, version } = member
  return {
    name,
    gender,
    ethnicity,
    bornOn,
    education,
    stage,
    joinedOn,
    fullMemberOn,
    branchSince,
    work,
    landline,
    address,
    membership,
    contact,
    lostContactSince,
    mobility,
    flowDestination,
    groupId,
    version,
    reason: '',
    ...numbers,
  }
}

/** Extracts the date of birth from an identity number, or returns undefined. */
export function bornOnOf(identityNumber: string): string | undefined {
  const found = /^\d{6}(\d{4})(\d{2})(\d{2})\d{3}[\dXx]$/.exec(identityNumber)
  if (found === null) return undefined
  const day = `${found[1]}-${found[2]}-${found[3]}`
  return Number.isNaN(Date.parse(day)) ? undefined : day
}
