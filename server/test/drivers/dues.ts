/** Drives a branch's dues through the API. */
import { randomUUID } from 'node:crypto'
import * as cases from '#contract/core/cases'
import * as contract from '#contract/membership/dues'
import type { BodyIn } from '#contract/operation'
import type { Node } from '#platform'
import { type DuesCategory, dayOf, calculatePaymentDue } from '#rules'
import type { Person } from '../harness/person.ts'

type OrganisationRef = Pick<Node, 'id' | 'county'>
const thisMonth = () => dayOf(new Date()).slice(0, 7)

export const fetchDuesLedger = (person: Person, { id }: OrganisationRef) =>
  person.call(contract.getBook, { params: { organisationId: id } })

/** Appoints the branch's dues clerks; by default the calling officer. */
export const appointDuesClerks = (officer: Person, { id }: OrganisationRef, clerks = [officer], day = 5) =>
  officer.call(contract.putClerks, { params: { organisationId: id }, body: { day, clerks: clerks.map(({ accountId }) => accountId) } })

/** Sets a member's dues. @param fen the calculation base in 分; for a farmer, the amount itself */
export const assessDues = (
  clerk: Person,
  { id }: OrganisationRef,
  memberId: string,
  { category = 'SALARY', from = thisMonth(), fen, reason }: { category?: DuesCategory; fen: number | null; from?: string; reason?: string },
) =>
  clerk.call(contract.putAssessments, {
    params: { organisationId: id, batchId: randomUUID() },
    body: { items: [{ memberId, category, fen, from }], reason },
  })

/** Accepts the proposed dues of all members who are not assessed this year. @returns their count */
export async function assessAsProposed(clerk: Person, branch: OrganisationRef): Promise<number> {
  const items = (await fetchDuesLedger(clerk, branch)).people.flatMap(({ memberId, proposed }) =>
    proposed?.category ? [{ memberId, ...proposed, category: proposed.category }] : [],
  )
  if (items.length > 0)
    await clerk.call(contract.putAssessments, { params: { organisationId: branch.id, batchId: randomUUID() }, body: { items } })
  return items.length
}

/** Builds the items that the page sends for the selected members. Omits members who owe nothing. */
export async function buildCollectionItems(clerk: Person, branch: OrganisationRef, memberIds: readonly string[], until = thisMonth()) {
  return (await fetchDuesLedger(clerk, branch)).people.flatMap(({ memberId, months }) => {
    const { fen, parts } = calculatePaymentDue(months, until, { on: dayOf(new Date()), at: branch.county })
    return memberIds.includes(memberId) && parts.length > 0 ? [{ memberId, until, fen }] : []
  })
}

/** Collects the members' outstanding dues. @returns the booked entries */
export async function collectDues(
  clerk: Person,
  branch: OrganisationRef,
  memberIds: readonly string[],
  { until, ...more }: Omit<BodyIn<typeof contract.putCollection>, 'items'> & { until?: string } = {},
) {
  const items = await buildCollectionItems(clerk, branch, memberIds, until)
  if (items.length === 0) return []
  const params = { organisationId: branch.id, batchId: randomUUID() }
  return (await clerk.call(contract.putCollection, { params, body: { items, ...more } })).booked
}

export const addDuesEntry = (person: Person, { id }: OrganisationRef, body: BodyIn<typeof contract.putEntry>) =>
  person.call(contract.putEntry, { params: { organisationId: id, entryId: randomUUID() }, body })

export const publishDues = (clerk: Person, { id }: OrganisationRef, year: number) =>
  clerk.call(contract.publishYear, { params: { organisationId: id, year: String(year) }, body: {} })

/** Remits the branch's balance and confirms its receipt as the committee. @returns the amount in 分 */
export async function remitDues(clerk: Person, branch: OrganisationRef, admin: Person, committee: OrganisationRef): Promise<number> {
  const fen = (await fetchDuesLedger(clerk, branch)).money?.toRemit ?? 0
  if (fen <= 0) return 0
  const { id: remittanceId } = await addDuesEntry(clerk, branch, { kind: 'REMITTED', fen })
  await addDuesEntry(admin, committee, { kind: 'RECEIVED', remittanceId, fen })
  return fen
}

/** Runs dues relief (党费减免) from request to approval. @returns the ids of the case and of its last entry, which has the document */
export async function grantDuesRelief(
  { member, secretary, admin }: Record<'member' | 'secretary' | 'admin', Person>,
  { branch, committee }: Record<'branch' | 'committee', OrganisationRef>,
  months: number,
  monthly = 0,
) {
  const [caseId, entryId] = [randomUUID(), randomUUID()]
  const answers = { hardship: '家里遭了灾', months, ...(monthly === 0 ? { relief: 'EXEMPT' } : { relief: 'REDUCE', monthly }) }
  await member.call(cases.openMyCase, { params: { caseId }, body: { procedure: 'dues-relief', version: 1, answers } })
  await secretary.call(cases.takeStep, {
    params: { organisationId: branch.id, caseId, entryId: randomUUID() },
    body: { step: 'support', seen: 1, answers: { consideredOn: dayOf(new Date()) } },
  })
  await admin.call(cases.takeStep, { params: { organisationId: committee.id, caseId, entryId }, body: { step: 'approve', seen: 2 } })
  return { caseId, entryId }
}
