/**
 * Participation records (参加记录), shared by member, home and host. One row is written per guest when the host confirms a gathering, even
 * if the event is replayed. A dispute and its answer are stored in the same row.
 */
import { formatDayWithYear } from '#rules'
import { randomUUID } from 'node:crypto'
import type { z } from 'zod'
import type * as contract from '#contract/party-life/participations'
import type { BodyOf, QueryOf } from '#contract/operation'
import { findConfirmedRecord, listGuestAttendance, type GuestAttendance, recordEventTypes } from '#modules/party-life/meetings'
import { namesOf } from '#modules/directory/organisations'
import {
  type Context,
  domainError,
  DomainError,
  type Event,
  insert,
  listPage,
  type Node,
  type Projection,
  type RawBuilder,
  Scope,
  sql,
  type TableInput,
} from '#platform'
import { notifyParties } from './notifications.ts'
import { isAbsenceOver, isCoveredDay, refreshDeadlines, selectRegistrations, type StoredRegistration } from './rows.ts'
import { recordStep } from './steps.ts'

export type Participation = z.output<typeof contract.Participation>

interface Row extends Omit<Participation, 'homeName' | 'dispute'> {
  dispute: string | null
  disputedAt: string | null
  outcome: 'STANDS' | 'CORRECTED' | null
  answer: string | null
  answeredBy: string | null
  answeredAt: string | null
}

const columns = sql<Row>`p.id, p.member_id, p.name, p.organisation_id as "homeId", p.host_id, p.host_name,
  p.gathering_id, p.title, p.kinds, p.on_day as "on", p.attendance, p.recorded_by as "recordedByName", p.dispute,
  p.disputed_at, p.outcome, p.answer, p.answered_by, p.answered_at`

async function serializeParticipations(ctx: Context, rows: readonly Row[]): Promise<Participation[]> {
  const names = await namesOf(ctx, [...new Set(rows.map(({ homeId }) => homeId))])
  return rows.map(({ dispute: disputeText, disputedAt, outcome, answer: answerText, answeredBy, answeredAt, ...row }) => ({
    ...row,
    homeName: names.get(row.homeId) ?? '',
    dispute:
      disputeText === null || disputedAt === null
        ? null
        : {
            text: disputeText,
            at: disputedAt,
            answer:
              outcome === null || answeredAt === null
                ? null
                : { outcome, text: answerText ?? '', byName: answeredBy ?? '', at: answeredAt },
          },
  }))
}

const queryParticipations = async (
  ctx: Context,
  condition: RawBuilder<unknown>,
  tail: RawBuilder<unknown> = sql``,
): Promise<Participation[]> =>
  serializeParticipations(ctx, await ctx.query(sql<Row>`select ${columns} from floating.participation p where ${condition} ${tail}`))

const latestDayFirst = sql`p.on_day desc, p.id`

const withinYear = (year: number | undefined) =>
  year === undefined ? sql`true` : sql`p.on_day between ${`${year}-01-01`} and ${`${year}-12-31`}`

/** Lists the participations whose home or host is in this subtree. */
export async function listParticipationsInScope(
  ctx: Context,
  node: Node,
  query: QueryOf<typeof contract.listParticipations>,
): Promise<{ items: Participation[]; next: string | null }> {
  const scope = new Scope(node.path)
  const { items, next } = await listPage(ctx, query, {
    columns,
    from: sql`floating.participation p`,
    where: sql`(${scope.covers(sql`p.path`)} or ${scope.covers(sql`p.host_path`)}) and ${withinYear(query.year)}
      and ${query.disputed === 'true' ? sql`p.dispute is not null and p.outcome is null` : sql`true`}`,
    filters: { memberId: sql`p.member_id` },
    order: latestDayFirst,
  })
  return { items: await serializeParticipations(ctx, items), next }
}

/** Lists a member's participations in a year. */
export const listMemberParticipations = (ctx: Context, county: string, memberId: string, year: number): Promise<Participation[]> =>
  queryParticipations(ctx, sql`p.county = ${county} and p.member_id = ${memberId} and ${withinYear(year)}`, sql`order by ${latestDayFirst}`)

/** Builds the SQL that inserts a participation for this registration. */
export const insertParticipation = (
  { county, id, memberId, name, homeId, path }: StoredRegistration,
  values: TableInput<'floating.participation'>,
) =>
  insert('floating.participation', {
    county,
    id: randomUUID(),
    registrationId: id,
    memberId,
    name,
    organisationId: homeId,
    path,
    ...values,
  })

/**
 * Records a guest's participation from the host's confirmed roster, once. A late entry check changes the row to present, unless an answered
 * dispute has decided it.
 */
async function recordParticipation(ctx: Context, guest: GuestAttendance, hostName: string, late: boolean): Promise<boolean> {
  const registrations = await selectRegistrations(
    ctx,
    sql`r.member_id = ${guest.memberId} and r.out_on <= ${guest.heldOn}`,
    sql`order by ${isAbsenceOver}, r.out_on desc limit 20`,
  )
  // Attendance before the pass was issued or after the absence ended does not count, even if the guest was admitted.
  const registration = registrations.find((each) => isCoveredDay(each, guest.heldOn))
  if (registration === undefined) return false
  const { county, memberId, homeId, path } = registration
  const { gatheringId, title, kinds, attendance } = guest
  const host = { hostCounty: guest.county, hostId: guest.organisationId, hostPath: guest.path, hostName }
  const values = { ...host, gatheringId, title, kinds, onDay: guest.heldOn, attendance, recordedBy: guest.recorderName }
  const rows = await ctx.query(sql`
    ${insertParticipation(registration, values)}
    on conflict (county, member_id, gathering_id) where gathering_id is not null do ${
      late
        ? sql`update set attendance = excluded.attendance, recorded_by = excluded.recorded_by
            where floating.participation.attendance <> 'PRESENT' and floating.participation.outcome is null`
        : sql`nothing`
    } returning id`)
  if (rows.length === 0) return false
  ctx.emit({
    type: 'floating.participation.recorded',
    county,
    nodeId: homeId,
    path,
    subjectId: memberId,
    data: { gatheringId },
  })
  return true
}

/**
 * Emits an event for a guest admitted after confirmation, when the roster is closed. The projection writes the participation, because the
 * home branch is outside the host's scope.
 */
export function recordLateGuest(
  ctx: Context,
  { county, id: nodeId, path }: Node,
  gatheringId: string,
  memberId: string,
  name: string,
): void {
  ctx.emit({ type: lateGuestEvent, county, nodeId, path, subjectId: gatheringId, data: { memberId, name, byName: ctx.account.name } })
}

const amendedEvent = 'meetings.gathering.amended'
const voidedEvent = 'meetings.gathering.voided'
const lateGuestEvent = 'floating.guest.late'
const answeredEvent = 'floating.participation.answered'

async function loadLateGuest(ctx: Context, { county, subjectId, data }: Event): Promise<GuestAttendance[]> {
  const gathering = await findConfirmedRecord(ctx, county, subjectId)
  if (gathering === undefined) return []
  return [
    {
      ...gathering,
      memberId: String(data['memberId']),
      name: String(data['name']),
      recorderName: String(data['byName']),
      attendance: 'PRESENT',
    },
  ]
}

/** Writes participations for the guests of confirmed gatherings, and moves registrations from ASSIGNED to PARTICIPATING. */
export const participationsProjection: Projection = {
  name: 'floating.followRecords',
  listens: [...recordEventTypes, lateGuestEvent, answeredEvent],
  async apply(ctx, events) {
    for (const event of events) {
      if (event.type === amendedEvent) {
        await copyAmendedRecord(ctx, event)
        if (event.data['field'] === 'attendance') await applyAttendanceAmendment(ctx, event)
        // On a corrected day, a pass may cover a guest whom it did not cover before.
        if (event.data['field'] !== 'heldOn') continue
      }
      if (event.type === voidedEvent) {
        await deleteParticipations(ctx, event)
        continue
      }
      if (event.type === answeredEvent) {
        await refreshAfterCorrection(ctx, event)
        continue
      }
      const guests =
        event.type === lateGuestEvent ? await loadLateGuest(ctx, event) : await listGuestAttendance(ctx, event.county, event.subjectId)
      if (guests.length === 0) continue
      const names = await namesOf(ctx, [...new Set(guests.map(({ organisationId }) => organisationId))])
      for (const guest of guests) {
        await recordParticipation(ctx, guest, names.get(guest.organisationId) ?? '', event.type === lateGuestEvent)
        if (guest.attendance === 'PRESENT') await markParticipating(ctx, guest)
      }
    }
  },
  // Rows hold disputes and answers, so a rebuild must not delete them. Replaying events only adds missing rows.
  async reset() {},
}

/**
 * Copies the title, the day and the valid kinds to all guests, because any member's corrected attendance can change the quorum.
 * A guest who was not staying with the host on a corrected day loses the row.
 */
async function copyAmendedRecord(ctx: Context, { county, subjectId, data }: Event): Promise<void> {
  const record = await findConfirmedRecord(ctx, county, subjectId)
  if (record === undefined) return
  const copies = await ctx.query(sql<RegistrationKey & { memberId: string; attendance: string }>`
    update floating.participation set title = ${record.title}, kinds = ${record.kinds}::text[], on_day = ${record.heldOn}
    where host_path = ${record.path} and gathering_id = ${subjectId} returning county, registration_id as id, member_id, attendance`)
  if (data['field'] !== 'heldOn') return
  const guests = await listGuestAttendance(ctx, county, subjectId)
  for (const { memberId, attendance, ...key } of copies) {
    const [registration] = await selectRegistrations(ctx, sql`r.county = ${key.county} and r.id = ${key.id}`, sql``)
    const belongs = attendance === 'PRESENT' || guests.some((guest) => guest.memberId === memberId)
    if (!belongs || registration === undefined || !isCoveredDay(registration, record.heldOn))
      await ctx.query(
        sql`delete from floating.participation where county = ${key.county} and member_id = ${memberId} and gathering_id = ${subjectId}`,
      )
    await refreshLastParticipation(ctx, key)
  }
}

async function deleteParticipations(ctx: Context, { path, subjectId }: Event): Promise<void> {
  const deleted = await ctx.query(sql<RegistrationKey>`
    delete from floating.participation where starts_with(host_path, ${path}) and gathering_id = ${subjectId}
    returning county, registration_id as id`)
  for (const key of deleted) await refreshLastParticipation(ctx, key)
}

type RegistrationKey = Record<'county' | 'id', string>

async function refreshLastParticipation(ctx: Context, { county, id }: RegistrationKey): Promise<void> {
  await ctx.query(sql`
    update floating.registration r set last_took_part_on = (
      select max(p.on_day) from floating.participation p where p.county = r.county and p.registration_id = r.id and p.attendance = 'PRESENT')
    where r.county = ${county} and r.id = ${id}`)
  await refreshDeadlines(ctx, { county, id })
}

/** Applies an attendance amendment to the amended guest only, because other guests may have been admitted after the roster was closed. */
async function applyAttendanceAmendment(ctx: Context, event: Event): Promise<void> {
  const guest = (await listGuestAttendance(ctx, event.county, event.subjectId)).find(({ memberId }) => memberId === event.data['of'])
  if (guest === undefined) return
  const row = await ctx.find(sql<{ county: string; id: string }>`
    update floating.participation set attendance = ${guest.attendance} where member_id = ${guest.memberId}
      and gathering_id = ${event.subjectId} and attendance <> ${guest.attendance} and outcome is null returning county, id`)
  if (row !== undefined) await refreshAfterCorrection(ctx, { ...event, county: row.county, data: { participationId: row.id } })
}

async function markParticipating(
  ctx: Context,
  { memberId, heldOn, path }: Pick<GuestAttendance, 'memberId' | 'heldOn' | 'path'>,
): Promise<void> {
  const rows = await ctx.query(sql<{ county: string; id: string; first: boolean }>`
    update floating.registration r set last_took_part_on = greatest(r.last_took_part_on, ${heldOn}::date),
      state = case when r.state = 'ASSIGNED' and starts_with(${path}, r.host_path) then 'PARTICIPATING' else r.state end,
      version = case when r.state = 'ASSIGNED' and starts_with(${path}, r.host_path) then r.version + 1 else r.version end
    from floating.registration before
    where before.county = r.county and before.id = r.id and r.member_id = ${memberId} and r.out_on <= ${heldOn}
      and not ${isAbsenceOver}
    returning r.county, r.id, before.state = 'ASSIGNED' and r.state = 'PARTICIPATING' as first`)
  for (const { county, id, first: isFirst } of rows) {
    if (isFirst) await recordStep(ctx, { county, id }, { action: 'TAKE_PART', on: heldOn, side: 'RECORD' })
    else await refreshDeadlines(ctx, { county, id })
  }
}

/** Updates the member's last participation date and deadlines after a correction. */
async function refreshAfterCorrection(ctx: Context, { county, data }: Event): Promise<void> {
  // Events written by earlier versions have no participation id.
  const { participationId } = data
  if (typeof participationId !== 'string') return
  const row = await ctx.get(sql<{ id: string; memberId: string; heldOn: string; path: string; attendance: string }>`
    select registration_id as id, member_id, on_day as "heldOn", coalesce(host_path, '') as path, attendance
      from floating.participation where county = ${county} and id = ${participationId}`)
  await refreshLastParticipation(ctx, { county, id: row.id })
  if (row.attendance === 'PRESENT') await markParticipating(ctx, row)
}

interface DisputedRow extends Row {
  county: string
  path: string
  registrationId: string
}

/**
 * Loads and locks a participation for a dispute or its answer.
 * @throws DomainError NOT_FOUND
 */
const lockParticipation = (ctx: Context, id: string, mayRead: RawBuilder<unknown>): Promise<DisputedRow> =>
  ctx.get(sql<DisputedRow>`
    select ${columns}, p.county, p.path, p.registration_id from floating.participation p
    where p.id = ${id} and ${mayRead} for update`)

const homeOf = ({ homeId, county, path }: DisputedRow) => ({ id: homeId, county, path })

/** Stores a dispute or its answer and notifies the parties. */
async function updateAndNotify(
  ctx: Context,
  { id, county, homeId, memberId, hostId, registrationId }: DisputedRow,
  changes: RawBuilder<unknown>,
  notice: { kind: string; href?: string },
  messages: Parameters<typeof notifyParties>[2],
): Promise<void> {
  await ctx.query(sql`update floating.participation set ${changes} where county = ${county} and id = ${id}`)
  await notifyParties(ctx, { id: registrationId, memberId, contactId: null, homeId, hostId }, messages, { ...notice, once: id })
}

/**
 * Records the member's dispute of a participation. Idempotent. An answered dispute cannot be reopened.
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function disputeParticipation(ctx: Context, participationId: string, text: string): Promise<Participation> {
  const row = await lockParticipation(ctx, participationId, sql`p.member_id = ${ctx.account.subjectId}`)
  if (row.outcome !== null) {
    throw domainError(
      'WRONG_STATE',
      '该异议已答复。如仍有异议，请联系流出地支部。',
      'This has been answered; ask your home branch if you still disagree.',
    )
  }
  if (row.dispute !== text) {
    const message = {
      title: { zh: `${row.name}对${formatDayWithYear(row.on).zh}的参加记录有异议`, en: `${row.name} disputes the record of ${row.on}` },
      body: {
        zh: '请流入地党组织核实后答复。',
        en: 'The host organisation should check and reply.',
      },
    }
    const messages = { HOME: message, HOST: message }
    await updateAndNotify(ctx, row, sql`dispute = ${text}, disputed_at = platform.now()`, { kind: 'floating.disputed' }, messages)
    ctx.happened('floating.participation.disputed', homeOf(row), row.memberId, { data: { participationId } })
  }
  return reloadParticipation(ctx, row)
}

/**
 * Records the host's answer. The dispute and answer are kept whether or not the attendance is corrected.
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function answerDispute(
  ctx: Context,
  node: Node,
  participationId: string,
  input: BodyOf<typeof contract.answerDispute>,
): Promise<Participation> {
  const scope = new Scope(node.path)
  const row = await lockParticipation(ctx, participationId, sql`(${scope.covers(sql`p.path`)} or ${scope.covers(sql`p.host_path`)})`)
  if (row.dispute === null) throw domainError('WRONG_STATE', '该记录暂无异议。', 'This record is not disputed.')
  const { outcome, text } = input
  const attendance = outcome === 'CORRECTED' ? (input.attendance ?? 'PRESENT') : row.attendance
  const isRepeated = row.outcome === outcome && row.answer === text && row.attendance === attendance
  if (row.outcome !== null && !isRepeated) throw domainError('WRONG_STATE', '该异议已答复。', 'This dispute has been answered.')
  if (!isRepeated) {
    await updateAndNotify(
      ctx,
      row,
      sql`outcome = ${outcome}, answer = ${text}, answered_by = ${ctx.account.name}, answered_at = platform.now(), attendance = ${attendance}`,
      { kind: 'floating.answered', href: `/floating/year/${row.on.slice(0, 4)}` },
      {
        MEMBER: {
          title: { zh: `${row.hostName}已答复您的异议`, en: `${row.hostName} has replied to your dispute` },
          body: { zh: text, en: text },
        },
      },
    )
    ctx.happened('floating.participation.answered', homeOf(row), row.memberId, { data: { participationId } })
  }
  return reloadParticipation(ctx, row)
}

async function reloadParticipation(ctx: Context, { county, id }: DisputedRow): Promise<Participation> {
  const [row] = await queryParticipations(ctx, sql`p.county = ${county} and p.id = ${id}`)
  if (row === undefined) throw new DomainError('NOT_FOUND')
  return row
}
