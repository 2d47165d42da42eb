/** The caller's own review, letters, talks and political birthday, whichever post they act in. */
import type { z } from 'zod'
import type { MyLife } from '#contract/party-life/anniversaries'
import { reviewedMay } from '#contract/steps'
import { ownCounties, rosterOf } from '#modules/directory/members'
import { type Context, DomainError, type Node, type Secrets, sql, versionOf } from '#platform'
import { findNextPoliticalBirthday } from './partyDays.ts'
import { decryptAssessment } from './documents.ts'
import { werePhoneBallotsDiscarded, ofReview, listReviewedMembers, type StoredReview } from './read.ts'
import type { State } from './states.ts'
import { listMemberTalks } from './talks.ts'

interface OwnMembership {
  memberId: string
  branch: Node
}

const branchRoles = ['MEMBER', 'BRANCH_SECRETARY', 'RECORDER'] as const

/** Returns the caller's member id and branch, or undefined if they belong to no branch. */
export function findOwnMembership(ctx: Context): OwnMembership | undefined {
  const { subjectId, posts } = ctx.account
  const home = branchRoles.flatMap((role) => posts.filter((post) => post.role === role))[0]
  return subjectId === null || home === undefined ? undefined : { memberId: subjectId, branch: home.node }
}

/** @throws DomainError NOT_FOUND if the caller belongs to no branch */
export function getOwnMembership(ctx: Context): OwnMembership {
  const found = findOwnMembership(ctx)
  if (found === undefined) {
    throw new DomainError('NOT_FOUND', {
      sentence: { zh: '该事项仅限本组织党员本人办理。', en: 'Available only to members of this organisation.' },
    })
  }
  return found
}

const emptyOverview: z.output<typeof MyLife> = {
  organisationId: null,
  organisationName: '',
  review: null,
  letters: [],
  talks: [],
  branch: [],
  birthday: null,
}

/** Lists the last closed review that included the caller for each year, in any branch, latest year first. */
export const listOwnLetters = async (ctx: Context, { memberId, branch }: OwnMembership) =>
  ctx.query(sql<{ year: string; organisationId: string }>`
    select distinct on (year) year, organisation_id from reviews.person p join reviews.review r using (county, organisation_id, year)
    where county = any(${[branch.county, ...(await ownCounties(ctx))]}::text[]) and p.member_id = ${memberId} and r.state = 'CLOSED'
      and not (p.has_left and p.opinion_sealed is null)
    order by year desc, r.closed_on desc`)

export async function getMemberOverview(ctx: Context, secrets: Secrets): Promise<z.output<typeof MyLife>> {
  const found = findOwnMembership(ctx)
  if (found === undefined) return emptyOverview
  const { memberId, branch } = found
  const current = await ctx.find(sql<{ year: string; state: State; ballots: number }>`
    select year, state, ballots from reviews.review where county = ${branch.county} and organisation_id = ${branch.id} and state <> 'CLOSED'
    order by year desc limit 1`)
  const [letters, talks, birthday, members] = await Promise.all([
    listOwnLetters(ctx, found),
    listMemberTalks(ctx, branch, memberId),
    findNextPoliticalBirthday(ctx, branch, memberId),
    rosterOf(ctx, branch),
  ])
  return {
    organisationId: branch.id,
    organisationName: branch.name,
    review: current === undefined ? null : await getOwnReview(ctx, secrets, found, current),
    letters: letters.map(({ year }) => year),
    talks,
    branch: members.map((member) => ({ memberId: member.memberId, name: member.name })),
    birthday,
  }
}

async function getOwnReview(
  ctx: Context,
  secrets: Secrets,
  { memberId, branch }: OwnMembership,
  { year, state, ballots }: Pick<StoredReview, 'year' | 'state' | 'ballots'>,
) {
  const reviewKey: Pick<StoredReview, 'county' | 'organisationId' | 'year'> = { county: branch.county, organisationId: branch.id, year }
  const [people, voted] = await Promise.all([
    listReviewedMembers(ctx, reviewKey),
    ctx.find(sql`select 1 from reviews.voter where ${ofReview(reviewKey)} and member_id = ${memberId}`),
  ])
  const own = people.find((person) => person.memberId === memberId)
  const { text, ownGrade } = decryptAssessment(secrets, { assessmentSealed: own?.assessmentSealed ?? null })
  const others = people.filter((person) => person.memberId !== memberId && !person.probationary)
  const destroyed = voted !== undefined && werePhoneBallotsDiscarded({ state, ballots })
  return {
    year,
    state,
    mine: own !== undefined,
    assessment: text,
    ownGrade,
    assessmentVersion: versionOf({ text, ownGrade }),
    cast: voted !== undefined && !destroyed,
    may: own === undefined ? [] : reviewedMay(state).filter((step) => step !== 'cast' || voted === undefined),
    destroyed,
    others: state === 'RATING' ? others.map((person) => ({ memberId: person.memberId, name: person.name })) : [],
  }
}
