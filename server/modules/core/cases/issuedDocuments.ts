/** The documents that the entries of a case have issued. */
import type { LocalizedText } from '#platform'
import type { CaseDetail } from './caseDetail.ts'

type Timeline = Pick<CaseDetail, 'defined' | 'rows'>

/** Returns the title of the document that entry `n` issued: that of the state it entered or, if the state stayed, that of its step. */
export function findIssuedDocument({ defined, rows }: Timeline, n: number): LocalizedText | undefined {
  const { state = '', step = '' } = rows[n] ?? {}
  return state === rows[n - 1]?.state ? defined.steps[step]?.paper : defined.states[state]?.paper
}

/** Checks whether the case has been in a state that gives a certificate, valid or not. */
export const hasCertificate = ({ defined, rows }: Timeline): boolean =>
  rows.some(({ state }) => defined.states[state]?.certificate !== undefined)
