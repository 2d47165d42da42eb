/** A member's encrypted review documents (self-assessment, organisation's opinion, amendments) and the feedback letter built from them. */
import type { z } from 'zod'
import type { amendedFields, Letter } from '#contract/party-life/reviews'
import { type Context, DomainError, type Node, type Secrets, sql, versionOf, assertVersion } from '#platform'
import { gradeDisclaimer, minVotesToShow } from '#rules'
import {
  type Grade,
  ofReview,
  peerVotesOf,
  getReviewedMember,
  type StoredReview,
  type StoredPerson,
  loadReview,
  sumOf,
  type Votes,
} from './read.ts'
import { assertStepAllowed } from './states.ts'

interface Assessment {
  text: string
  ownGrade: Grade | null
}

export interface ReviewAmendment {
  old: string
  new: string
  reason: string
}

const emptyAssessment: Assessment = { text: '', ownGrade: null }

export const decryptAssessment = (secrets: Secrets, { assessmentSealed }: Pick<StoredPerson, 'assessmentSealed'>): Assessment =>
  assessmentSealed === null ? emptyAssessment : (JSON.parse(secrets.open(assessmentSealed)) as Assessment)
export const decryptOpinion = (secrets: Secrets, { opinionSealed }: Pick<StoredPerson, 'opinionSealed'>): string =>
  opinionSealed === null ? '' : secrets.open(opinionSealed)

/**
 * Stores a member's self-assessment. Idempotent.
 * @throws DomainError WRONG_STATE, STALE_VERSION
 */
export async function putSelfAssessment(
  ctx: Context,
  secrets: Secrets,
  branch: Node,
  year: string,
  memberId: string,
  { version, ...assessment }: Assessment & { version?: number | undefined },
): Promise<void> {
  const review = await loadReview(ctx, branch, year)
  const person = await getReviewedMember(ctx, review, memberId, true)
  const before = decryptAssessment(secrets, person)
  if (before.text === assessment.text && before.ownGrade === assessment.ownGrade) return
  assertStepAllowed('assess', review.state)
  assertVersion(versionOf(before), version)
  const sealed = assessment.text.trim() === '' && assessment.ownGrade === null ? null : secrets.seal(JSON.stringify(assessment))
  await ctx.query(
    sql`update reviews.person set assessment_sealed = ${sealed}, version = version + 1 where ${ofReview(review)} and member_id = ${memberId}`,
  )
  ctx.happened('reviews.assessment.written', branch, memberId, { data: { year } })
}

/**
 * Decrypts all review documents of a member. The read is audited with its purpose, which the member can see.
 * @throws DomainError NOT_FOUND
 */
export async function getReviewDocuments(ctx: Context, secrets: Secrets, branch: Node, year: string, memberId: string) {
  const review = await loadReview(ctx, branch, year)
  const person = await getReviewedMember(ctx, review, memberId)
  ctx.audit({ operation: 'reviews.openPapers', county: branch.county, subjectId: memberId, rows: 1 })
  const { text, ownGrade } = decryptAssessment(secrets, person)
  return {
    memberId,
    name: person.name,
    assessment: text,
    ownGrade,
    grade: person.grade,
    opinion: decryptOpinion(secrets, person),
    letter: review.closedOn === null ? null : await buildLetter(ctx, secrets, branch.name, review, person, review.closedOn),
  }
}

/**
 * Returns the caller's feedback letter.
 * @throws DomainError NOT_FOUND until the review is closed
 */
export async function getOwnLetter(ctx: Context, secrets: Secrets, branch: Node, year: string, memberId: string) {
  const review = await loadReview(ctx, branch, year)
  if (review.closedOn === null) throw new DomainError('NOT_FOUND', { sentence: notReadyMessage })
  const person = await getReviewedMember(ctx, review, memberId)
  ctx.audit({ operation: 'reviews.getMyLetter', county: branch.county, subjectId: memberId, rows: 1 })
  return buildLetter(ctx, secrets, branch.name, review, person, review.closedOn)
}

const notReadyMessage = {
  zh: '反馈意见书尚未生成，评议结束后将通知您。',
  en: 'Your feedback letter is not ready. You will be notified when the review closes.',
}

async function buildLetter(
  ctx: Context,
  secrets: Secrets,
  organisationName: string,
  review: StoredReview,
  person: StoredPerson,
  closedOn: string,
): Promise<z.output<typeof Letter>> {
  const rows = await ctx.query(sql<{ id: string; at: string; byName: string; field: (typeof amendedFields)[number]; sealed: Buffer }>`
    select id, at, by_name, field, sealed from reviews.amendment where ${ofReview(review)} and member_id = ${person.memberId} order by at`)
  return {
    organisationName,
    year: review.year,
    name: person.name,
    grade: person.grade,
    opinion: decryptOpinion(secrets, person),
    peers: formatVotes(peerVotesOf(person), {
      zh: '党员互评（含本人自评票）',
      en: 'Peer review (including your own vote)',
    }),
    masses: formatVotes(person.masses, { zh: '群众测评', en: 'Public rating' }),
    noDecision: gradeDisclaimer().sentence,
    closedOn,
    amendments: rows.map(({ sealed, ...row }) => ({ ...row, ...(JSON.parse(secrets.open(sealed)) as ReviewAmendment) })),
  }
}

/** Formats vote totals. Hides small totals, which could identify the voters. */
function formatVotes(votes: Votes | null, label: { zh: string; en: string }) {
  const sum = votes === null ? 0 : sumOf(votes)
  if (votes === null || sum < minVotesToShow())
    return { zh: `${label.zh}：无投票或票数较少，不予显示。`, en: `${label.en}: no votes, or too few to be shown.` }
  return {
    zh: `${label.zh}${sum}票：优秀${votes.EXCELLENT}、合格${votes.QUALIFIED}、基本合格${votes.BASICALLY_QUALIFIED}、不合格${votes.UNQUALIFIED}。`,
    en: `${label.en}, ${sum} votes: excellent ${votes.EXCELLENT}, qualified ${votes.QUALIFIED}, basically qualified ${votes.BASICALLY_QUALIFIED}, not qualified ${votes.UNQUALIFIED}.`,
  }
}
