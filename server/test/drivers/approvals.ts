/** Two-person approval in tests. */
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import type { Person } from '../harness/person.ts'

/**
 * Runs `attempt`. If it needs approval, `approver` approves all requests that await them.
 * @param attempt must be idempotent, because it runs again after the approval
 */
export async function withApproval<T>(approver: Person, attempt: () => Promise<T>): Promise<T> {
  try {
    return await attempt()
  } catch (error) {
    if (!(error as Error).message.includes('AGREEMENT_NEEDED')) throw error
  }
  const { others } = await approver.call(listAgreements)
  for (const { id } of others) await approver.call(decideAgreement, { params: { agreementId: id }, body: { agreed: true } })
  return attempt()
}
