/** The agencies of the province in a test house, and people who hold posts there. */
import { randomUUID } from 'node:crypto'
import { getCasePaper } from '#contract/core/caseDocuments'
import * as contract from '#contract/core/cases'
import { listMyTasks } from '#contract/portal/tasks'
import { agencies, agencyId } from '#modules/directory/agencies'
import { putAreas } from '#modules/directory/areas'
import type { TestApp, Person } from '#test-app'
import { registers } from '#modules/directory/registers'
import { readPdf } from './pdf.ts'

/** Where the stories take place. The villages of the other 125 counties would take each test file five seconds. */
const counties = ['530102', '530602', '532301', '532530']

/** Areas, agencies and the register of stations, as an installation has them. */
export async function fillOffices(testApp: TestApp): Promise<void> {
  const { services } = testApp.app
  await testApp.inside(async (ctx) => {
    await putAreas(ctx, counties)
    await agencies.seed?.(ctx, services)
  })
  const close = await registers.whileOpen?.(services)
  close?.()
}

/** Somebody at their desk: what waits for them, and the steps they take there. */
export interface Desk {
  person: Person
  organisationId: string
  /** Titles on 今天, of what waits for them. */
  waiting(): Promise<string[]>
  open(procedure: string, answers: object, areaCode?: string): Promise<string>
  take(caseId: string, step: string, answers?: object): Promise<void>
  /** The refusal in Chinese, or the question that is answered wrongly. */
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
        ['cases.follow', 'statistics.lock'].includes(kind) ? [] : [title.zh],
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

/** Somebody with a post at the office for a matter in a place. */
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

/** The text of the paper that the last step gave, without spaces. */
export async function lastPaper({ person, organisationId }: Desk, caseId: string): Promise<string> {
  const { entries } = await person.call(contract.getCase, { params: { organisationId, caseId } })
  const { body } = await person.ask(getCasePaper, { params: { organisationId, caseId, entryId: entries.at(-1)?.id ?? '' } })
  return readPdf(body as Buffer).text
}

/** What somebody chooses in an answer, by its name. */
export async function chosen(testApp: TestApp, id: string): Promise<{ entryId: string; name: string; organisationId: string }> {
  const node = await testApp.inside((ctx) => testApp.app.services.hierarchy.find(ctx, id))
  return { entryId: id, name: node?.name ?? '', organisationId: id }
}

/** The text of the latest paper of a case, without spaces. @param organisationId where it is fetched; without, the case is one's own */
export async function paperOf(testApp: TestApp, who: Person, caseId: string, organisationId?: string): Promise<string> {
  const { entries } = await (organisationId === undefined
    ? who.call(contract.getMyCase, { params: { caseId } })
    : who.call(contract.getCase, { params: { organisationId, caseId } }))
  const whose = organisationId === undefined ? 'me' : `organisations/${organisationId}`
  const url = `/api/${whose}/cases/${caseId}/papers/${entries.findLast(({ paper }) => paper !== null)?.id}`
  return readPdf((await testApp.app.http.inject({ url, headers: who.headers })).rawPayload).text
}
