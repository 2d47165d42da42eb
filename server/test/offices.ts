/** Seeds government agencies in a test app and signs in their staff. */
import { randomUUID } from 'node:crypto'
import { getCasePaper } from '#contract/core/caseDocuments'
import * as contract from '#contract/core/cases'
import { listMyTasks } from '#contract/portal/tasks'
import { agencies, agencyId } from '#modules/directory/agencies'
import { putAreas } from '#modules/directory/areas'
import type { TestApp, Person } from '#test-app'
import { registers } from '#modules/directory/registers'
import { readPdf } from './pdf.ts'

/** The counties that tests use. Seeding the villages of the other 125 would add five seconds to each test file. */
const counties = ['530102', '530602', '532301', '532530']

/** Seeds areas, agencies and the register of stations, as in a real installation. */
export async function seedOffices(testApp: TestApp): Promise<void> {
  const { services } = testApp.app
  await testApp.inside(async (ctx) => {
    await putAreas(ctx, counties)
    await agencies.seed?.(ctx, services)
  })
  const close = await registers.whileOpen?.(services)
  close?.()
}

/** A signed-in officer, with shortcuts for tasks and case steps at their organisation. */
export interface Desk {
  person: Person
  organisationId: string
  /** Titles of the officer's pending tasks, as shown on 今天. */
  waiting(): Promise<string[]>
  open(procedure: string, answers: object, areaCode?: string): Promise<string>
  take(caseId: string, step: string, answers?: object): Promise<void>
  /** Takes a step that must be rejected. @returns the path of the first invalid field, or else the Chinese error message */
  refused(caseId: string, step: string, answers?: object): Promise<string>
}

export function deskOf(person: Person, organisationId: string): Desk {
  const step = (caseId: string, name: string, answers: object) => ({
    params: { organisationId, caseId, entryId: randomUUID() },
    body: { step: name, seen: 99, answers: { ...answers } },
  })
  return {
    person,
    organisationId,
    waiting: async () =>
      (await person.call(listMyTasks)).items.flatMap(({ kind, title }) =>
        ['cases.follow', 'statistics.lock', 'quality.findings'].includes(kind) ? [] : [title.zh],
      ),
    async open(procedure, answers, areaCode) {
      const params = { organisationId, caseId: randomUUID() }
      const body = { procedure, version: 1, answers: { ...answers }, ...(areaCode === undefined ? {} : { areaCode }) }
      return (await person.call(contract.openCase, { params, body })).id
    },
    take: async (caseId, name, answers = {}) => void (await person.call(contract.takeStep, step(caseId, name, answers))),
    async refused(caseId, name, answers = {}) {
      const { detail, fields } = await person.refusal(contract.takeStep, step(caseId, name, answers))
      return fields[0]?.path ?? detail
    },
  }
}

/** Signs in a new officer at the agency responsible for a matter in an area. */
export async function deskAt(
  testApp: TestApp,
  name: string,
  area: string,
  matter?: string,
  role: 'CASE_OFFICER' | 'AGENCY_HEAD' = 'CASE_OFFICER',
): Promise<Desk> {
  const id = agencyId(area, matter)
  const node = await testApp.inside((ctx) => testApp.app.services.hierarchy.find(ctx, id))
  if (node === undefined) throw new Error(`no agency ${area} ${matter ?? ''}`)
  return deskOf(await testApp.signIn(role, node, { name }), id)
}

/** Reads the text of the document that the last step produced, without spaces. */
export async function readLastStepDocument({ person, organisationId }: Desk, caseId: string): Promise<string> {
  const { entries } = await person.call(contract.getCase, { params: { organisationId, caseId } })
  const { body } = await person.ask(getCasePaper, { params: { organisationId, caseId, entryId: entries.at(-1)?.id ?? '' } })
  return readPdf(body as Buffer).text
}

/** Builds the form answer that selects this organisation or agency. */
export async function nodeAnswer(testApp: TestApp, id: string): Promise<{ entryId: string; name: string; organisationId: string }> {
  const node = await testApp.inside((ctx) => testApp.app.services.hierarchy.find(ctx, id))
  return { entryId: id, name: node?.name ?? '', organisationId: id }
}

/** Reads the text of a case's latest document, without spaces. @param organisationId omit it for the caller's own case */
export async function readLatestDocument(testApp: TestApp, person: Person, caseId: string, organisationId?: string): Promise<string> {
  const { entries } = await (organisationId === undefined
    ? person.call(contract.getMyCase, { params: { caseId } })
    : person.call(contract.getCase, { params: { organisationId, caseId } }))
  const prefix = organisationId === undefined ? 'me' : `organisations/${organisationId}`
  const url = `/api/${prefix}/cases/${caseId}/papers/${entries.findLast(({ paper }) => paper !== null)?.id}`
  return readPdf((await testApp.app.http.inject({ url, headers: person.headers })).rawPayload).text
}
