/** Drives a cadre's archive and approval form through the API. */
import { randomUUID } from 'node:crypto'
import * as dossier from '#contract/intranet/dossier'
import type { BodyIn } from '#contract/operation'
import type { Person } from '../harness/person.ts'

type CadreParams = { organisationId: string; cadreId: string }

export const archiveDocumentBody = (overrides: Partial<BodyIn<typeof dossier.putPaper>> = {}): BodyIn<typeof dossier.putPaper> => ({
  class: 'C1',
  title: '干部履历表',
  formedOn: '1999-01-10',
  pages: 2,
  isCopy: false,
  source: '',
  factId: null,
  states: {},
  ...overrides,
})

/** Adds a document to the archive. @returns its path parameters */
export async function addArchiveDocument(officer: Person, file: CadreParams, overrides: Parameters<typeof archiveDocumentBody>[0] = {}) {
  const params = { ...file, paperId: randomUUID() }
  await officer.call(dossier.putPaper, { params, body: archiveDocumentBody(overrides) })
  return params
}

export const fetchArchive = (person: Person, params: CadreParams) =>
  person.call(dossier.getArchive, { params, query: { purpose: 'KEEPING' } })

export const downloadApprovalForm = async (
  person: Person,
  params: CadreParams,
  format: (typeof dossier.formFormats)[number],
): Promise<Buffer> => (await person.call(dossier.getApprovalForm, { params, query: { purpose: 'APPOINTMENT', format } })) as Buffer

/** Builds a member as the intranet receives it in a roster. */
export const rosterMember = (id: string, name: string) =>
  ({
    id,
    name,
    version: 1,
    groupId: null,
    gender: '2',
    identityNumber: id.slice(0, 18),
    ethnicity: '01',
    bornOn: '1990-04-02',
    education: '21',
    stage: 'FULL',
    joinedOn: '2011-06-28',
    fullMemberOn: '2012-06-28',
    contact: 'IN_CONTACT',
    mobility: 'RESIDENT',
    rightsSuspendedUntil: null,
    since: '2012-07-01',
  }) as const
