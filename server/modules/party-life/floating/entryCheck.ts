/**
 * Entry checks at a gathering. Each stores the verification result and the host's decision for a limited time. The software never turns a
 * visitor away: a visitor whom the host admits takes part, whatever the result.
 */
import type { z } from 'zod'
import type * as contract from '#contract/party-life/passes'
import type { BodyOf, QueryOf } from '#contract/operation'
import { personNameToPinyin } from '#modules/directory/areas'
import { admitGuest, type MeetingScope, getMeetingScope, deriveGuestId, storedGathering } from '#modules/party-life/meetings'
import { verify } from '#pass'
import {
  checkIdempotency,
  type Context,
  hashOf,
  insert,
  listPage,
  type ListPage,
  newestFirst,
  type Node,
  Scope,
  type Secrets,
  sql,
  validationError,
} from '#platform'
import { ruleInteger, dayOf, nationalDefault } from '#rules'
import { inactivePassError, type PassLookup, findPassByCopyId, findPassByNumber } from './arrive.ts'
import { recordLateGuest } from './participations.ts'
import { getCurrentTrust } from './trust.ts'

type EntryCheck = z.output<typeof contract.DoorCheck>

const columns = sql`d.id, d.device_at as at, d.received_at, d.outcome, d.sentence, d.name, d.branch, d.admitted, d.note,
  d.by_name, d.elsewhere`

/**
 * Verifies a pass as of the time it was presented, using current trust data, and records the check. Idempotent.
 * @throws DomainError NOT_FOUND, WRONG_STATE if the gathering has not started, ID_TAKEN, NAME_NEEDED
 */
export async function putEntryCheck(
  ctx: Context,
  services: { secrets: Secrets },
  node: Node,
  gatheringId: string,
  checkId: string,
  input: BodyOf<typeof contract.putDoorCheck>,
): Promise<EntryCheck> {
  const branch = await getMeetingScope(ctx, node)
  const { county } = branch
  const { presented, deviceAt, admitted, note } = input
  const enteredName = input.name.trim()
  const hash = hashOf([gatheringId, input])
  const existing = await ctx.find(sql<EntryCheck & { contentHash: Buffer }>`
    select ${columns}, d.content_hash from floating.door_check d where d.county = ${county} and d.id = ${checkId}`)
  const before = checkIdempotency(existing, {}, { contentHash: hash })
  if (before !== undefined) {
    const { contentHash: _hash, ...check } = before
    return check
  }
  await storedGathering(ctx, branch, gatheringId)
  const verdict = await verify(presented, await getCurrentTrust(ctx, services), new Date(deviceAt), { afterwards: true })
  const lookup =
    verdict.pass === null
      ? await findPassByNumber(ctx, services, presented.trim(), dayOf(new Date(deviceAt)))
      : await findPassByCopyId(ctx, verdict.pass.copyId)
  if (admitted && lookup !== undefined && verdict.pass === null && enteredName !== '' && !soundsAlike(lookup.name, enteredName))
    throw nameMismatchError(enteredName)
  const { elsewhere } = await ctx.get(sql<{ elsewhere: boolean }>`
    select floating.shown_elsewhere(${verdict.pass?.copyId ?? null}, ${lookup?.memberId ?? null}, ${deviceAt}, ${gatheringId}, make_interval(mins => ${ruleInteger('FLOW-DOOR', 'sameTimeMinutes', nationalDefault)})) as elsewhere`)
  const name = verdict.pass?.name ?? enteredName
  const guest = {
    // Derive the id from the copy, so that a second scan does not add a second guest.
    memberId: lookup?.memberId ?? deriveGuestId(verdict.pass?.copyId ?? enteredName),
    name: lookup?.name ?? name,
    capacity: lookup === undefined && verdict.pass === null ? ('OBSERVER' as const) : ('FLOW_IN' as const),
  }
  if (admitted && guest.name === '') throw validationError('NAME_NEEDED', 'body.name', '请输入姓名。', 'Enter a name.')
  if (admitted) await admit(ctx, branch, gatheringId, { ...guest, proved: verdict.outcome === 'VALID' }, deviceAt)
  const { outcome, pass } = verdict
  const where = { county, id: checkId, organisationId: branch.id, path: branch.path, gatheringId }
  const verification = {
    memberId: lookup?.memberId ?? null,
    copyId: pass?.copyId ?? null,
    outcome,
    name,
    branch: pass?.branch ?? '',
    elsewhere,
  }
  const sentence = pass === null && lookup !== undefined ? numberLookupMessage(lookup) : verdict.sentence
  const decision = { admitted, note, byName: ctx.account.name, deviceAt, contentHash: hash }
  await ctx.query(insert('floating.door_check', { ...where, ...verification, sentence, ...decision }))
  const data = { gatheringId, outcome, admitted }
  ctx.happened('floating.door.checked', branch, checkId, { person: lookup?.memberId ?? null, data })
  return ctx.get(sql<EntryCheck>`select ${columns} from floating.door_check d where d.county = ${county} and d.id = ${checkId}`)
}

/** Compares names by pinyin, because staff at the door write a name as they hear it. */
const soundsAlike = (one: string, other: string) => personNameToPinyin(one).pinyin === personNameToPinyin(other).pinyin

const nameMismatchError = (enteredName: string) =>
  validationError(
    'NAME_NEEDED',
    'body.name',
    `该编号与姓名“${enteredName}”不符，请核对身份证件。持他人证件或证明信的，请重新核验并仅填写姓名。`,
    `The number does not match “${enteredName}”. Check their ID. If the document is someone else’s, verify again by name only.`,
  )

/** Returns the result message for a pass or letter that was looked up by number only. */
const numberLookupMessage = (lookup: PassLookup) =>
  lookup.passState !== 'ACTIVE'
    ? inactivePassError(lookup).sentence
    : lookup.passId === null
      ? { zh: '已按证明信编号查得。', en: 'Matched by letter number.' }
      : { zh: '已按证号查得，未核验二维码。', en: 'Matched by pass number. QR code not verified.' }

/** Adds the guest to the roster. If the gathering is already confirmed, records a late participation instead. */
async function admit(
  ctx: Context,
  branch: MeetingScope,
  gatheringId: string,
  { proved, ...guest }: { memberId: string; name: string; capacity: 'FLOW_IN' | 'OBSERVER'; proved: boolean },
  at: string,
): Promise<void> {
  if (await admitGuest(ctx, branch, gatheringId, guest, at, proved)) return
  if (guest.capacity === 'FLOW_IN') recordLateGuest(ctx, branch, gatheringId, guest.memberId, guest.name)
}

/** Lists the entry checks in this subtree, newest first. */
export const listEntryChecks = (ctx: Context, node: Node, query: QueryOf<typeof contract.listDoorChecks>): Promise<ListPage<EntryCheck>> =>
  listPage(ctx, query, {
    columns: sql`${columns}`,
    from: sql`floating.door_check d`,
    where: new Scope(node.path).covers(sql`d.path`),
    filters: { gatheringId: sql`d.gathering_id` },
    order: newestFirst(sql`d.device_at`, sql`d.id`),
  })
