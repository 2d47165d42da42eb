/** Guests from a spreadsheet. Each becomes an open case of the procedure `floating-in`. */
import { randomUUID } from 'node:crypto'
import { createCaseWithHistory, deleteOpenCase, findCasesOfPerson } from '#modules/core/cases'
import { refreshRosters } from '#modules/party-life/meetings'
import { type Context, type Node, type Services, sql } from '#platform'
import type { Chosen, Person } from '#procedures'
import { dayOf } from '#rules'
import { assertNewGuest } from './outsideGuests.ts'

/** The answers of the form `arrival`. */
export interface ImportedGuest {
  person: Person
  home: string
  area: Chosen
  documentNo: string
  arrivedOn: string
}

/** Finds the guest's open stay, or else one at this branch that has ended since the arrival, so that an old file brings no guest back. */
export async function findExistingStay(
  ctx: Context,
  { secrets }: Services,
  branch: Node,
  { person, arrivedOn }: ImportedGuest,
): Promise<'HERE' | 'ELSEWHERE' | 'ENDED' | undefined> {
  const hashes = sql`${secrets.lookups('identity', person.identityNumber)}::bytea[]`
  const conditions = [
    ['HERE', sql`k.closed_on is null and k.received_by = ${branch.id}`],
    ['ELSEWHERE', sql`k.closed_on is null`],
    ['ENDED', sql`k.closed_on >= ${arrivedOn} and k.received_by = ${branch.id}`],
  ] as const
  for (const [stay, condition] of conditions)
    if ((await findCasesOfPerson(ctx, hashes, sql`k.procedure = 'floating-in' and ${condition}`)).length > 0) return stay
  return undefined
}

/** Opens the case without an account, so that the importer is not notified of its steps. @returns its id */
export async function insertImportedGuest(ctx: Context, services: Services, branch: Node, guest: ImportedGuest): Promise<string> {
  await assertNewGuest(ctx, services, branch, guest.person)
  const by = { side: 'branch', nodeId: branch.id, accountId: null, byName: `${ctx.account.name}（台账导入）` }
  const rows = [{ id: randomUUID(), step: 'open', ...by, on: dayOf(ctx.now), answers: { ...guest } }]
  const { id, county } = await createCaseWithHistory(ctx, services, {
    id: randomUUID(),
    organisation: branch,
    procedure: 'floating-in',
    rows,
  })
  ctx.audit({ operation: 'cases.openCase', county, subjectId: id, rows: 1 })
  return id
}

/** Deletes an imported stay. @returns false if a step was taken or attendance was recorded since */
export async function deleteImportedGuest(ctx: Context, caseId: string): Promise<boolean> {
  const branch = await ctx.find(sql<Pick<Node, 'id' | 'county' | 'path'>>`
    select o.id, k.county, o.path from cases.case k join organisations.organisation o on o.id = k.organisation_id
    where k.id = ${caseId} and k.entries = 1 and ${ctx.scope.covers(sql`o.path`)}
      and not exists (select from meetings.attendance a where a.county = k.county and a.member_id = k.id and a.state <> 'EXPECTED')
    for update of k`)
  if (branch === undefined) return false
  await deleteOpenCase(ctx, branch, caseId)
  await refreshRosters(ctx, branch.id, true)
  return true
}
