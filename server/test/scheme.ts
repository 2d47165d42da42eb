/** Drafts, edits, comments on and publishes an assessment scheme through the API. */
import { randomUUID } from 'node:crypto'
import { listAssessed } from '#contract/appraisal/assessments'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/appraisal/schemes'
import type { Person } from './person.ts'

/** `organisationId`: the office that assesses. */
export type Of = { organisationId: string; assessmentId: string }
export type Work = ReturnsOf<typeof contract.getScheme>
type Saved = BodyIn<typeof contract.putScheme>

export async function draftScheme(
  office: Person,
  organisationId: string,
  year: number,
  from: 'FORMER' | 'STANDARD' = 'STANDARD',
): Promise<Of> {
  const params = { organisationId, assessmentId: randomUUID() }
  await office.call(contract.draftAssessment, { params, body: { year, from } })
  return params
}

/** Builds the request body that the editor sends. @param indicators changes by indicator code */
export function changed(
  { assessment: { title, scheme }, units, edition }: Work,
  indicators: Record<string, Partial<Saved['scheme']['indicators'][number]>> = {},
): Saved {
  const unitIds = units.filter(({ isChosen }) => isChosen).map(({ id }) => id)
  return {
    title,
    scheme: { ...scheme, indicators: scheme.indicators.map((each) => ({ ...each, ...indicators[each.code] })) },
    unitIds,
    edition,
  }
}

/** Returns a unit's path parameters in an assessment that it can see. */
export async function addressOfUnit(who: Person, unitId: string, { assessmentId }: Of) {
  const { items } = await who.call(listAssessed, { params: { organisationId: unitId } })
  return { organisationId: unitId, sessionId: items.find(({ id }) => id === assessmentId)?.sessionId ?? '' }
}

/** @param text null: the unit has no comment */
export async function commentOn(who: Person, unitId: string, of: Of, text: string | null = null): Promise<void> {
  await who.call(contract.commentOnScheme, { params: await addressOfUnit(who, unitId, of), body: { id: randomUUID(), text } })
}

/** Publishes a draft that has no faults. @param answeringFor returns a unit's representative, who replies with no comment */
export async function publishAtOnce(office: Person, params: Of, answeringFor: (unitId: string) => Person | Promise<Person>): Promise<Work> {
  const { edition, units } = await office.call(contract.getScheme, { params })
  await office.call(contract.simulateScheme, { params, body: { edition } })
  await office.call(contract.consultOnScheme, { params, body: { edition } })
  for (const { id } of units.filter(({ isChosen, hasSpoken }) => isChosen && !hasSpoken))
    await commentOn(await answeringFor(id), id, params)
  return office.call(contract.publishScheme, { params, body: { edition } })
}
