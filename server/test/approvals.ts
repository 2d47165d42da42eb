/** What takes two people, in a test: another person agrees to whatever waits for them, and the act is then done. */
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import type { Person } from './person.ts'

/** @param attempt asks for it, and again afterwards: the same request is the same record once */
export async function withApproval<T>(other: Person, attempt: () => Promise<T>): Promise<T> {
  try {
    return await attempt()
  } catch (error) {
    if (!(error as Error).message.includes('AGREEMENT_NEEDED')) throw error
  }
  const { others } = await other.call(listAgreements)
  for (const { id } of others) await other.call(decideAgreement, { params: { agreementId: id }, body: { agreed: true } })
  return attempt()
}
