/** Drafts, edits, comments on and publishes an assessment scheme through the API. */
import { randomUUID } from 'node:crypto'
import { listAssessed } from '#contract/appraisal/assessments'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/appraisal/schemes'
import type { Person } from '../harness/person.ts'

/** `organisationId`: the office that assesses. */
export type SchemeParams = { organisationId: string; assessmentId: string }
export type SchemeDetail = ReturnsOf<typeof contract.getScheme>
type SchemeBody = BodyIn<typeof contract.putScheme>

export async function draftScheme(
  office: Person,
  organisationId: string,
  year: number,
  from: 'FORMER' | 'STANDARD' = 'STANDARD',
): Promise<SchemeParams> {
  const params = { organisationId, assessmentId: randomUUID() }
  await office.call(contract.draftAssessment, { params, body: { year, from } })
  return params
}

/** Builds the request body that the editor sends. @param indicators changes by indicator code */
export function buildSchemeUpdate(
  { assessment: { title, scheme }, units, edition }: SchemeDetail,
  indicators: Record<string, Partial<SchemeBody['scheme']['indicators'][number]>> = {},
): SchemeBody {
  const unitIds = units.filter(({ isChosen }) => isChosen).map(({ id }) => id)
  return {
    title,
    scheme: { ...scheme, indicators: scheme.indicators.map((each) => ({ ...each, ...indicators[each.code] })) },
    unitIds,
    edition,
  }
}

/** Returns a unit's path parameters in an assessment that it can see. */
export async function getUnitParams(person: Person, unitId: string, { assessmentId }: SchemeParams) {
  const { items } = await person.call(listAssessed, { params: { organisationId: unitId } })
  return { organisationId: unitId, sessionId: items.find(({ id }) => id === assessmentId)?.sessionId ?? '' }
}

/** @param text null: the unit has no comment */
export async function commentOn(person: Person, unitId: string, assessment: SchemeParams, text: string | null = null): Promise<void> {
  await person.call(contract.commentOnScheme, { params: await getUnitParams(person, unitId, assessment), body: { id: randomUUID(), text } })
}

/** Publishes a draft that has no faults. @param representativeOf returns a unit's representative, who replies with no comment */
export async function publishDraftScheme(
  office: Person,
  params: SchemeParams,
  representativeOf: (unitId: string) => Person | Promise<Person>,
): Promise<SchemeDetail> {
  const { edition, units } = await office.call(contract.getScheme, { params })
  await office.call(contract.simulateScheme, { params, body: { edition } })
  await office.call(contract.consultOnScheme, { params, body: { edition } })
  for (const { id } of units.filter(({ isChosen, hasSpoken }) => isChosen && !hasSpoken))
    await commentOn(await representativeOf(id), id, params)
  return office.call(contract.publishScheme, { params, body: { edition } })
}
