/** Absences from a spreadsheet. They notify nobody; the pass and the contact person appear as pending steps. */
import { randomUUID } from 'node:crypto'
import { cut } from '#contract/characters'
import { findMemberInCounty, type MobilityStatus, syncMobilityStatus } from '#modules/directory/members'
import { type Context, DomainError, insert, sql } from '#platform'
import { isAbsenceOver, recordRegistrationEvent, refreshDeadlines, selectRegistrations, type StoredRegistration } from './rows.ts'

export type ImportedAbsence = Pick<
  StoredRegistration,
  | 'county'
  | 'memberId'
  | 'reason'
  | 'areaCode'
  | 'place'
  | 'unit'
  | 'fixed'
  | 'outOn'
  | 'expectedBackOn'
  | 'lastContactOn'
  | 'contactId'
  | 'contactName'
  | 'note'
>

/** An imported registration, with what the roster said about the member before. */
export interface AbsenceUndo {
  county: string
  id: string
  before: MobilityStatus
}

/** Finds the member's registration with this departure date, or else the open one. */
export async function findExistingAbsence(
  ctx: Context,
  { county, memberId, outOn }: ImportedAbsence,
): Promise<ImportedAbsence | undefined> {
  const matches = sql`r.county = ${county} and r.member_id = ${memberId} and (r.out_on = ${outOn} or not ${isAbsenceOver})`
  return (await selectRegistrations(ctx, matches, sql`order by r.out_on <> ${outOn} limit 1`))[0]
}

/**
 * Registers the absence and marks the member as away. A member who is out of contact stays so.
 * @param destination the destination as the roster shows it
 * @throws DomainError NOT_ON_ROSTER
 */
export async function insertImportedAbsence(ctx: Context, absence: ImportedAbsence, destination: string): Promise<AbsenceUndo> {
  const { county, memberId } = absence
  const member = await findMemberInCounty(ctx, county, memberId)
  if (member?.attends !== true) throw new DomainError('NOT_ON_ROSTER')
  const before = await ctx.get(sql<MobilityStatus>`
    select mobility, flow_destination as destination, lost_contact_since as lost_since from members.member where county = ${county} and id = ${memberId}`)
  const [id, { lostSince }, { name, phoneMasked, organisationId, path }] = [randomUUID(), before, member]
  const state = lostSince === null ? 'REGISTERED_OUT' : 'LOST_CONTACT'
  const origin = { imported: true, hands: [ctx.account.id], contentHash: Buffer.alloc(0) }
  await ctx.query(insert('floating.registration', { ...absence, ...origin, id, name, phoneMasked, organisationId, path, state, lostSince }))
  recordRegistrationEvent(ctx, await refreshDeadlines(ctx, { county, id }), 'floating.registration.rowImported', { state })
  await syncMobilityStatus(ctx, county, memberId, { mobility: 'FLOW_OUT', destination: cut(destination, 80), lostSince })
  return { county, id, before }
}

/** Deletes an imported registration and restores the roster. @returns false if it was changed or a step was taken since */
export async function deleteImportedAbsence(ctx: Context, { county, id, before }: AbsenceUndo): Promise<boolean> {
  const deleted = await ctx.find(sql<Pick<StoredRegistration, 'homeId' | 'path' | 'memberId'>>`
    delete from floating.registration r where county = ${county} and id = ${id} and imported and version = 1
      and not exists (select from floating.entry e where e.county = r.county and e.registration_id = r.id)
    returning organisation_id as home_id, path, member_id`)
  if (deleted === undefined) return false
  recordRegistrationEvent(ctx, { ...deleted, county, id }, 'floating.registration.importUndone')
  const { lostSince } = await ctx.get(sql<Pick<MobilityStatus, 'lostSince'>>`
    select lost_contact_since as lost_since from members.member where county = ${county} and id = ${deleted.memberId}`)
  await syncMobilityStatus(ctx, county, deleted.memberId, { ...before, lostSince })
  return true
}
