/** Registers test members through the API, with identity numbers that no real person has (born in 1900). */
import { randomUUID } from 'node:crypto'
import { putMember } from '#contract/directory/members'
import type { BodyIn } from '#contract/operation'
import type { Node } from '#platform'
import type { Person } from '../harness/person.ts'

const weights = [7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2]
const surnames = ['张', '李', '王', '普', '马', '杨', '白', '罗']
const givenNames = ['建国', '秀英', '阿文', '小梅', '永福', '春兰', '志强', '玉珍']

let sequence = 0

/** Generates a new identity number with a valid check digit (GB 11643-1999, MOD 11-2). */
function nextIdentityNumber(): string {
  // The 300th would be 530000190001010010, which tests register by hand.
  sequence += sequence === 299 ? 2 : 1
  const day = new Date(Date.UTC(1900, 0, 1 + (sequence % 300))).toISOString().slice(0, 10).replaceAll('-', '')
  const digits = `530000${day}${String(Math.floor(sequence / 300)).padStart(3, '0')}`
  const sum = weights.reduce((total, weight, i) => total + weight * Number(digits[i]), 0)
  const number = `${digits}${'10X98765432'.charAt(sum % 11)}`
  // An import takes a column whose numbers end in 000 as rounded by Excel.
  return number.endsWith('000') ? nextIdentityNumber() : number
}

/** Builds the request body of a full member with default values. */
export const memberBody = (overrides: Partial<BodyIn<typeof putMember>> = {}): BodyIn<typeof putMember> => ({
  name: '张建国',
  gender: '1',
  identityNumber: overrides.identityNumber ?? nextIdentityNumber(),
  ethnicity: '01',
  bornOn: '1980-01-01',
  education: '61',
  stage: 'FULL',
  joinedOn: '2005-07-01',
  fullMemberOn: '2006-07-01',
  work: '',
  phone: null,
  address: '',
  membership: 'NORMAL',
  contact: 'IN_CONTACT',
  mobility: 'RESIDENT',
  ...overrides,
})

/** Registers full members in a branch. @returns their ids */
export async function registerMembers(
  secretary: Person,
  branch: Node,
  count: number,
  overrides: Partial<BodyIn<typeof putMember>> = {},
): Promise<string[]> {
  const ids: string[] = []
  for (let n = 0; n < count; n += 1) {
    const memberId = randomUUID()
    const name = `${surnames[n % 8] ?? ''}${givenNames[Math.floor(n / 8) % 8] ?? ''}`
    await secretary.call(putMember, { params: { organisationId: branch.id, memberId }, body: memberBody({ name, ...overrides }) })
    ids.push(memberId)
  }
  return ids
}
