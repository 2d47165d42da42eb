/** Drives a talent application on the extranet, and its review on the intranet, through the API. */
import { randomUUID } from 'node:crypto'
import { openMyCase } from '#contract/core/cases'
import { declareTies, listMyReviews, putVerdict } from '#contract/intranet/judging'
import type { TestApp, Person } from '#test-app'
import type { Node } from '#platform'
import { checkCharacter } from '#rules'
import { nodeAnswer, type Desk, deskAt } from '../fixtures/offices.ts'

export type TalentDesks = Record<'employer' | 'county' | 'prefecture', Desk>

/** Signs in the officers who recommend and check applications from 金平县. */
export const talentDesks = async (extranet: TestApp): Promise<TalentDesks> => ({
  employer: await deskAt(extranet, '赵卫健', '532530000000', 'HEALTH'),
  county: await deskAt(extranet, '钱人社', '532530000000', 'LABOUR'),
  prefecture: await deskAt(extranet, '孙州人社', '532500000000', 'LABOUR'),
})

/**
 * Applies as a doctor of the county hospital.
 * @param n selects a fictitious identity number, 1 to 9
 * @param more further answers
 * @returns the case id
 */
export async function applyAsTalent(
  extranet: TestApp,
  desks: TalentDesks,
  applicant: Person,
  name: string,
  n: number,
  more: object = {},
): Promise<string> {
  const digits = `5300001900010100${n}`
  const answers = {
    person: { name, identityNumber: `${digits}${checkCharacter(digits)}`, phone: '' },
    civil: false,
    programme: 'DOCTOR',
    line: `${name}，县人民医院儿科主任医师`,
    employer: await nodeAnswer(extranet, desks.employer.organisationId),
    work: `${name}在县人民医院十二年，看了六万名儿童`,
    ...more,
  }
  const body = { procedure: 'talent', version: 1, areaCode: '532530102000', answers }
  return (await applicant.call(openMyCase, { params: { caseId: randomUUID() }, body })).id
}

/** Takes an application through the employer's recommendation and the formal checks of county and prefecture. */
export async function checkTalent({ employer, county, prefecture }: TalentDesks, caseId: string): Promise<void> {
  await employer.take(caseId, 'recommend', { recommendation: '情况属实，是单位的骨干', three: false })
  await county.take(caseId, 'accept')
  await prefecture.take(caseId, 'forward')
}

/** Signs in an expert at the office and declares their unit. */
export async function signInReviewer(intranet: Pick<TestApp, 'signIn'>, office: Node, name: string, unit: string): Promise<Person> {
  const reviewer = await intranet.signIn('EXPERT', office, { name })
  await reviewer.call(declareTies, { params: { organisationId: office.id }, body: { unit, ties: '' } })
  return reviewer
}

/** Gives the same verdict on all of the reviewer's pending reviews. */
export async function reviewAll(
  reviewer: Person,
  organisationId: string,
  verdict: 'FOR' | 'AGAINST' | 'ASIDE',
  opinion = '',
): Promise<void> {
  const { items } = await reviewer.call(listMyReviews, { params: { organisationId } })
  for (const { id: seatId } of items.filter((seat) => seat.verdict === null))
    await reviewer.call(putVerdict, { params: { organisationId, seatId }, body: { verdict, opinion } })
}
