/** Creates cadre files and their facts through the API. */
import { randomUUID } from 'node:crypto'
import * as cadres from '#contract/intranet/cadres'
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
