/** Builds the statements that store a case: its row, its entries and the people whom it concerns. */
import { audiencePathOf } from '#modules/directory/agencies'
import { type Context, opaqueArray, type RawBuilder, type Services, sql } from '#platform'
import {
  type Answers,
  calculateCaseClocks,
  entriesInCurrentState,
  findDueMachineStep,
  getCaseState,
  getChildAnswer,
  getChosenRecords,
  getEarliestDueDate,
  getEarliestDueTime,
  getMemberAnswers,
  getPersonAnswers,
} from '#procedures'
import { addDays, dayOf } from '#rules'
import type { CaseDetail, EntryRow } from '../caseDetail.ts'
import { normalizePersonName } from '../list.ts'
import { encryptAnswers } from './answers.ts'

type Keys = Pick<Services, 'secrets'>

/** Computes the columns of `cases.case` that follow from the entries: state, deadline, visibility, and the date of the next timeout check. */
function computeCaseColumns({ now }: Context, { defined, life, closedOn, receivedBy, offices }: CaseDetail) {
  const [promised] = calculateCaseClocks(defined, life)
  const stateDue = getEarliestDueDate(defined, life)
  const due = promised === undefined ? stateDue : promised.due
  const filed = life.answers[defined.filed ?? '']
  const { shown, end } = defined.states[getCaseState(life)] ?? {}
  const trips = end === 'done' ? defined.trips : undefined
  const from = [...offices.values()].find((office) => office.id === receivedBy)
  const shownBelow = shown === undefined ? null : shown === 'everybody' ? '' : from === undefined ? null : audiencePathOf(from.path)
  const [entered] = entriesInCurrentState(life)
  const dueAt = getEarliestDueTime(defined, life) ?? null
  const hasPassed = dueAt !== null && dueAt <= now
  return {
    state: getCaseState(life),
    dueOn: due?.day ?? null,
    dueAt,
    late: closedOn === null && due !== null && (due.day < dayOf(now) || (promised === undefined && hasPassed)),
    lookOn: closedOn !== null || stateDue === null ? null : addDays(stateDue.day, 1),
    tripsBefore: trips?.before ?? null,
    tripsNow: trips?.now ?? null,
    filed: typeof filed === 'string' ? filed : null,
    aboutId: getChosenRecords(life.answers)[0]?.[1].entryId ?? null,
    shownBelow,
    shownOn: shownBelow === null ? null : (entered?.on ?? dayOf(now)),
    shownAt: shownBelow === null ? null : (entered?.at ?? null),
  }
}

/**
 * SQL: inserts the row of a new case. If an automatic step is due, the computed columns stay empty until it is stored, so that its hook
 * does not count this case among the others about the same item.
 * @param secret the receipt's secret, encrypted and hashed; undefined if the case has none
 */
export function insertCaseSql(ctx: Context, detail: CaseDetail, secret?: { sealed: Buffer; hash: Buffer }): RawBuilder<unknown> {
  const isSettled = findDueMachineStep(detail.defined, detail.life, dayOf(ctx.now)) === undefined
  const columns: Partial<ReturnType<typeof computeCaseColumns>> = isSettled
    ? computeCaseColumns(ctx, detail)
    : { state: getCaseState(detail.life), late: false }
  return sql`
    insert into cases.case (county, id, number, procedure, version, area_code, organisation_id, received_by, applicant_id, opened_on, closed_on,
      key_sealed, secret_sealed, secret_hash, entries, state, due_on, due_at, late, look_on, trips_before, trips_now, filed, about_id,
      shown_below, shown_on, shown_at)
    values (${detail.county}, ${detail.id}, ${detail.number}, ${detail.procedure}, ${detail.version}, ${detail.areaCode}, ${detail.organisationId},
      ${detail.receivedBy}, ${detail.applicantId}, ${detail.openedOn}, ${detail.closedOn}, ${detail.keySealed}, ${secret?.sealed ?? null},
      ${secret?.hash ?? null}, ${detail.rows.length}, ${columns.state}, ${columns.dueOn}, ${columns.dueAt}, ${columns.late}, ${columns.lookOn},
      ${columns.tripsBefore}, ${columns.tripsNow}, ${columns.filed}, ${columns.aboutId}, ${columns.shownBelow}, ${columns.shownOn}, ${columns.shownAt})`
}

/** SQL: updates the row of a case from its entries. A case that is no longer shown keeps its `shown_at`. */
export function updateCaseSql(ctx: Context, detail: CaseDetail): RawBuilder<unknown> {
  const columns = computeCaseColumns(ctx, detail)
  return sql`
    update cases.case set entries = ${detail.rows.length}, closed_on = ${detail.closedOn}, state = ${columns.state}, due_on = ${columns.dueOn},
      due_at = ${columns.dueAt}, late = ${columns.late}, look_on = ${columns.lookOn}, trips_before = ${columns.tripsBefore},
      trips_now = ${columns.tripsNow}, filed = ${columns.filed}, about_id = ${columns.aboutId}, shown_below = ${columns.shownBelow},
      shown_on = ${columns.shownOn}, shown_at = ${columns.shownBelow === null ? sql`shown_at` : columns.shownAt}
    where county = ${detail.county} and id = ${detail.id}`
}

/**
 * SQL: inserts entries; undefined if there are none.
 * @param before the number of entries that the case already has
 */
export function insertEntriesSql(
  { county, id, key }: Pick<CaseDetail, 'county' | 'id' | 'key'>,
  before: number,
  added: readonly EntryRow[],
): RawBuilder<unknown> | undefined {
  if (added.length === 0) return undefined
  return sql`
    insert into cases.entry (county, id, case_id, place, step, side, node_id, account_id, by_name, on_day, at, state, answers)
    select ${county}, e.id, ${id}, ${before}::int + e.n, e.step, e.side, e.node_id, e.account_id, e.by_name, e.on_day, coalesce(e.at, platform.now()), e.state, e.answers
    from unnest(${opaqueArray(
      added.map((e) => e.id),
      'uuid',
    )}, ${added.map((e) => e.step)}::text[], ${added.map((e) => e.side)}::text[],
      ${added.map((e) => e.nodeId)}::uuid[], ${added.map((e) => e.accountId)}::uuid[], ${added.map((e) => e.byName)}::text[], ${added.map((e) => e.on)}::date[],
      ${added.map((e) => e.at ?? null)}::timestamptz[], ${added.map((e) => e.state)}::text[], ${added.map((e) => (key === undefined ? null : encryptAnswers(key, e.id, e.voidedAnswers ?? e.answers)))}::bytea[])
      with ordinality as e(id, step, side, node_id, account_id, by_name, on_day, at, state, answers, n)`
}

/** SQL: inserts the people named in the answers into `cases.concerned`; undefined if there are none. */
export function insertConcernedSql(
  { secrets }: Keys,
  { county, id, openedOn }: Pick<CaseDetail, 'county' | 'id' | 'openedOn'>,
  answers: Answers,
): RawBuilder<unknown> | undefined {
  const nothing = { text: null, hash: null }
  const encrypt = (kind: 'identity' | 'phone', text: string) =>
    text === '' ? nothing : { text: secrets.seal(text), hash: secrets.lookup(kind, text) }
  const concerned = [
    ...[...getPersonAnswers(answers), ...getChildAnswer(answers)].map(([field, { name, identityNumber, phone }]) => ({
      field,
      name: normalizePersonName(name),
      memberId: null,
      identity: encrypt('identity', identityNumber),
      phone: encrypt('phone', phone),
    })),
    ...getMemberAnswers(answers).map(([field, { name, memberId }]) => ({ field, name, memberId, identity: nothing, phone: nothing })),
  ]
  if (concerned.length === 0) return undefined
  return sql`
    insert into cases.concerned (county, case_id, opened_on, field, name, member_id, identity_sealed, identity_hash, phone_sealed, phone_hash)
    select ${county}, ${id}, ${openedOn}::date, c.* from unnest(${opaqueArray(
      concerned.map(({ field }) => field),
      'text',
    )}, ${concerned.map(({ name }) => name)}::text[],
      ${concerned.map(({ memberId }) => memberId)}::uuid[],
      ${concerned.map(({ identity }) => identity.text)}::bytea[], ${concerned.map(({ identity }) => identity.hash)}::bytea[],
      ${concerned.map(({ phone }) => phone.text)}::bytea[], ${concerned.map(({ phone }) => phone.hash)}::bytea[]) as c`
}

/** SQL: like `insertConcernedSql`, but replaces earlier values. */
export function putConcernedSql(keys: Keys, detail: CaseDetail, answers: Answers): RawBuilder<unknown> | undefined {
  const insert = insertConcernedSql(keys, detail, answers)
  if (insert === undefined) return undefined
  return sql`${insert}
    on conflict (county, case_id, field) do update set name = excluded.name, member_id = excluded.member_id, identity_sealed = excluded.identity_sealed,
      identity_hash = excluded.identity_hash, phone_sealed = excluded.phone_sealed, phone_hash = excluded.phone_hash`
}

/** SQL: removes from `cases.concerned` the people whom a correction removed from the answers; undefined if there are none. */
export function deleteConcernedSql({ county, id, life }: CaseDetail, next: CaseDetail): RawBuilder<unknown> | undefined {
  const gone = [...getPersonAnswers(life.answers), ...getChildAnswer(life.answers), ...getMemberAnswers(life.answers)].flatMap(([field]) =>
    field in next.life.answers ? [] : [field],
  )
  if (gone.length === 0) return undefined
  return sql`delete from cases.concerned where county = ${county} and case_id = ${id} and field = any(${gone}::text[])`
}
