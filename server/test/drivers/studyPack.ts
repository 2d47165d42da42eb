/** Takes a study pack through its reviews. */
import { randomUUID } from 'node:crypto'
import { getCase, takeStep } from '#contract/core/cases'
import { getPack } from '#contract/party-life/study'
import type { Person } from '#test-app'

/** Builds the request for a step in a pack's latest review, as this person sees it now. */
export async function buildReviewStep(by: Person, packId: string, step: string, answers: Record<string, unknown> = { verdict: 'PASS' }) {
  const { organisationId, review } = await by.call(getPack, { params: { packId } })
  const params = { organisationId, caseId: review?.caseId ?? '' }
  const { entries } = await by.call(getCase, { params })
  return { params: { ...params, entryId: randomUUID() }, body: { step, answers, seen: entries.length } }
}

/** @param reviewers three people at the publishing organisation, other than the author */
export async function approvePack(packId: string, reviewers: readonly Person[]): Promise<void> {
  for (const [n, by] of reviewers.entries())
    await by.call(takeStep, await buildReviewStep(by, packId, ['first', 'second', 'final'][n] ?? ''))
}
