/** Creates cadre files and their facts through the API. */
import { randomUUID } from 'node:crypto'
import { getEstablishment } from '#contract/intranet/appointments'
import * as cadres from '#contract/intranet/cadres'
import { searchCadres } from '#contract/intranet/roster'
import { listServants } from '#contract/intranet/servants'
import type { BodyIn } from '#contract/operation'
import type { Node } from '#platform'
import type { Person } from '../harness/person.ts'

/** Creates a cadre file. @returns its path parameters */
export async function createCadreFile(officer: Person, office: Node, name: string, sex: 'MALE' | 'FEMALE' = 'MALE') {
  const params = { organisationId: office.id, cadreId: randomUUID() }
  await officer.call(cadres.putCadre, { params, body: { name, sex } })
  return params
}

/** Adds a fact to a cadre file. @returns its path parameters */
export async function addCadreFact(
  officer: Person,
  file: { organisationId: string; cadreId: string },
  body: BodyIn<typeof cadres.putFact>,
) {
  const params = { ...file, factId: randomUUID() }
  await officer.call(cadres.putFact, { params, body })
  return params
}

/** Reads these people's files and the office's staffing, roster and civil servants, without versions and open cases, for a comparison. */
export async function readPersonnelState(reader: Person, office: Node, people: readonly { entryId: string }[]) {
  const [params, query] = [{ organisationId: office.id }, { purpose: 'KEEPING' } as const]
  const files = await Promise.all(
    people.map(({ entryId }) => reader.call(cadres.getCadre, { params: { ...params, cadreId: entryId }, query })),
  )
  return {
    facts: files.flatMap(({ facts }) => facts.map(({ version: _version, ...fact }) => fact)),
    staffing: (await reader.call(getEstablishment, { params })).items,
    roster: (await reader.call(searchCadres, { params, query })).items,
    servants: (await reader.call(listServants, { params, query: {} })).items.map(({ cases: _cases, ...servant }) => servant),
  }
}
