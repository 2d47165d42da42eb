/** Takes content through its reviews. */
import { randomUUID } from 'node:crypto'
import { getCase, openCase, takeStep } from '#contract/core/cases'
import type { Person } from '#test-app'

interface CaseParams {
  organisationId: string
  caseId: string
}

/** Submits a public article with the plain form. */
export async function submitArticle(author: Person, organisationId: string, title: string): Promise<CaseParams> {
  const params = { organisationId, caseId: randomUUID() }
  const answers = { title, column: 'NEWS', text: `${title}的正文。`, reach: 'EVERYBODY' }
  await author.call(openCase, { params, body: { procedure: 'article', version: 1, answers } })
  return params
}

/** Takes a step, by default as a passed review. @returns the case's new state */
export async function takeContentStep(
  by: Person,
  params: CaseParams,
  step: string,
  answers: Record<string, unknown> = { verdict: 'PASS' },
): Promise<string> {
  const { entries } = await by.call(getCase, { params })
  const { state } = await by.call(takeStep, { params: { ...params, entryId: randomUUID() }, body: { step, answers, seen: entries.length } })
  return state
}
