/** Drives a branch's dues through the API. */
import { randomUUID } from 'node:crypto'
import * as cases from '#contract/core/cases'
import * as contract from '#contract/membership/dues'
import type { BodyIn } from '#contract/operation'
import type { Node } from '#platform'
import { type DuesCategory, dayOf, toPay } from '#rules'
import type { Person } from './person.ts'

type Place = Pick<Node, 'id' | 'county'>
const thisMonth = () => dayOf(new Date()).slice(0, 7)

export const bookOf = (who: Person, { id }: Place) => who.call(contract.getBook, { params: { organisationId: id } })

/** Appoints the branch's dues clerks; by default the calling officer. */
export const nameClerks = (officer: Person, { id }: Place, clerks = [officer], day = 5) =>
  officer.call(contract.putClerks, { params: { organisationId: id }, body: { day, clerks: clerks.map(({ accountId }) => accountId) } })

/** Sets a member's dues. @param fen the calculation base in 分; for a farmer, the amount itself */
export const assess = (
  clerk: Person,
  { id }: Place,
  memberId: string,
  { category = 'SALARY', from = thisMonth(), fen, reason }: { category?: DuesCategory; fen: number | null; from?: string; reason?: string },
) =>
  clerk.call(contract.putAssessments, {
    params: { organisationId: id, batchId: randomUUID() },
    body: { items: [{ memberId, category, fen, from }], reason },
  })

/** Accepts the proposed dues of all members who are not assessed this year. @returns their count */
export async function assessAsProposed(clerk: Person, branch: Place): Promise<number> {
  const items = (await bookOf(clerk, branch)).people.flatMap(({ memberId, proposed }) =>
    proposed?.category ? [{ memberId, ...proposed, category: proposed.category }] : [],
  )
  if (items.length > 0)
    await clerk.call(contract.putAssessments, { params: { organisationId: branch.id, batchId: randomUUID() }, body: { items } })
  return items.length
}

/** Builds the items that the page sends for the selected members. Omits members who owe nothing. */
export async function ticked(clerk: Person, branch: Place, memberIds: readonly string[], until = thisMonth()) {
  return (await bookOf(clerk, branch)).people.flatMap(({ memberId, months }) => {
    const { fen, parts } = toPay(months, until, { on: dayOf(new Date()), at: branch.county })
    return memberIds.includes(memberId) && parts.length > 0 ? [{ memberId, until, fen }] : []
  })
}

/** Collects the members' outstanding dues. @returns the booked entries */
export async function collect(
  clerk: Person,
  branch: Place,
  memberIds: readonly string[],
  { until, ...more }: Omit<BodyIn<typeof contract.putCollection>, 'items'> & { until?: string } = {},
) {
  const items = await ticked(clerk, branch, memberIds, until)
  if (items.length === 0) return []
  const params = { organisationId: branch.id, batchId: randomUUID() }
  return (await clerk.call(contract.putCollection, { params, body: { items, ...more } })).booked
}

export const writeEntry = (who: Person, { id }: Place, body: BodyIn<typeof contract.putEntry>) =>
  who.call(contract.putEntry, { params: { organisationId: id, entryId: randomUUID() }, body })

/** Remits the branch's balance and confirms its receipt as the committee. @returns the amount in 分 */
export async function remit(clerk: Person, branch: Place, admin: Person, committee: Place): Promise<number> {
  const fen = (await bookOf(clerk, branch)).money?.toRemit ?? 0
  if (fen <= 0) return 0
  const { id: remittanceId } = await writeEntry(clerk, branch, { kind: 'REMITTED', fen })
  await writeEntry(admin, committee, { kind: 'RECEIVED', remittanceId, fen })
  return fen
}

/** Runs dues relief (党费减免) from request to approval. @returns the ids of the case and of its last entry, which has the document */
export async function relieve(
  { member, secretary, admin }: Record<'member' | 'secretary' | 'admin', Person>,
  { branch, committee }: Record<'branch' | 'committee', Place>,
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
