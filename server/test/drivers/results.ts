/** Results of an assessment, driven through HTTP. */
import { createHash, randomUUID, verify } from 'node:crypto'
import { getCase, openCase, takeStep } from '#contract/core/cases'
import * as contract from '#contract/appraisal/results'
import type { Person } from '../harness/person.ts'
import { readZip } from '../readers/zip.ts'

/** `organisationId` is the assessing office. */
interface AssessmentParams {
  organisationId: string
  assessmentId: string
}

/** `organisationId` is the caller's organisation: the office or the unit. */
interface SessionParams {
  organisationId: string
  sessionId: string
}

/** @param value in hundredths; 1 for a veto */
export const makeFinding = (office: Person, at: SessionParams, code: string, value: number, reason: string) =>
  office.call(contract.putFinding, { params: { ...at, findingId: randomUUID() }, body: { code, value, reason } })

/** Sends the proposed feedback to every unit whose result is ready or has changed. @returns their count */
export async function sendAllResults(office: Person, params: AssessmentParams): Promise<number> {
  const { items } = await office.call(contract.listResults, { params })
  const units = items.flatMap(({ sessionId, seen, state }) => (state === 'READY' || state === 'CHANGED' ? [{ sessionId, seen }] : []))
  if (units.length > 0) await office.call(contract.tellResults, { params, body: { units } })
  return units.length
}

/** Builds a unit's request to appeal against one indicator. */
export const appealRequest = ({ organisationId, sessionId }: SessionParams, number: number, code: string, grounds: string) => ({
  params: { organisationId, caseId: randomUUID() },
  body: { procedure: 'assessment-appeal', version: 1, answers: { about: { sessionId, number, code }, grounds } },
})

const latestVersionNumber = async (unit: Person, params: SessionParams) =>
  (await unit.call(contract.getOwnResult, { params })).versions.length

/** Appeals against the latest version of the result. @returns the appeal's case */
export const submitAppeal = async (unit: Person, at: SessionParams, code: string, grounds: string) =>
  unit.call(openCase, appealRequest(at, await latestVersionNumber(unit, at), code, grounds))

/**
 * Takes a step in an appeal (`uphold` with `corrected` and `reason`; `lift` or `reject` with `reason`) or in a rectification (`finish` with
 * `done`; `verify`).
 * @param organisationId the organisation of the caller's post
 */
export async function takeResultStep(
  by: Person,
  organisationId: string,
  caseId: string,
  step: string,
  answers: Record<string, unknown> = {},
) {
  const { entries } = await by.call(getCase, { params: { organisationId, caseId } })
  return by.call(takeStep, { params: { organisationId, caseId, entryId: randomUUID() }, body: { step, answers, seen: entries.length } })
}

/** Accepts the result as the unit's head, which makes it final immediately. */
export const acceptResult = async (head: Person, params: SessionParams) =>
  head.call(contract.acceptResult, { params, body: { number: await latestVersionNumber(head, params) } })

/** Closes the assessment. @returns the files of its archive */
export async function closeAndArchive(office: Person, params: AssessmentParams): Promise<Map<string, Buffer>> {
  await office.call(contract.closeAssessment, { params, body: {} })
  return readZip((await office.call(contract.getAssessmentArchive, { params })) as Buffer)
}

/** Verifies an archive as 说明.txt describes. @param signers the platform's public keys @returns the files that fail verification */
export function findArchiveFaults(files: ReadonlyMap<string, Buffer>, signers: readonly string[]): string[] {
  const proof = ['signer.pem', 'SHA256SUMS.sig', 'SHA256SUMS.txt']
  const [signer = Buffer.alloc(0), signature = signer, sums = signer] = proof.map((name) => files.get(name))
  if (!signers.includes(signer.toString())) return ['signer.pem']
  if (!verify(null, sums, signer, signature)) return ['SHA256SUMS.txt']
  const listed = new Map([...sums.toString().matchAll(/^(\w{64}) {2}(.+)$/gm)].map(([, hash, path = '']) => [path, hash]))
  const found = new Map([...files].map(([path, content]) => [path, createHash('sha256').update(content).digest('hex')]))
  return [...new Set([...listed.keys(), ...found.keys()])].filter((path) => !proof.includes(path) && listed.get(path) !== found.get(path))
}
