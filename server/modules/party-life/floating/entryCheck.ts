/**
 * Entry checks at a gathering. Each stores the verification result and the host's decision for a limited time. The software never turns a
 * visitor away: a visitor whom the host admits takes part, whatever the result.
 */
import type { z } from 'zod'
import type * as contract from '#contract/party-life/passes'
import type { BodyOf, QueryOf } from '#contract/operation'
import { spellPerson } from '#modules/directory/areas'
import { admitGuest, type MeetingScope, reachOf, idWithoutRecord, storedGathering } from '#modules/party-life/meetings'
import { verify } from '#pass'
import {
  afterCursor,
  type Context,
  hashOf,
  insert,
  keyOfMoment,
  type Node,
  pageOf,
  Scope,
  type Secrets,
  checkIdempotency,
  sql,
  validationError,
} from '#platform'
import { count, dayOf, nationalDefault } from '#rules'
import { ended, type Shown, shownBy, shownByNumber } from './arrive.ts'
import { recordLate } from './participations.ts'
import { trustNow } from './trust.ts'

type Check = z.output<typeof contract.DoorCheck>

const columns = sql`d.id, d.device_at as at, d.received_at, d.outcome, d.sentence, d.name, d.branch, d.admitted, d.note,
  d.by_name, d.elsewhere`

/**
 * Verifies a pass as of the time it was presented, using current trust data, and records the check. Idempotent.
 * @throws DomainError NOT_FOUND, WRONG_STATE if the gathering has not started, ID_TAKEN, NAME_NEEDED
 */
export async function putCheck(
  ctx: Context,
  services: { secrets: Secrets },
  node: Node,
  gatheringId: string,
  checkId: string,
  input: BodyOf<typeof contract.putDoorCheck>,
): Promise<Check> {
  const branch = await reachOf(ctx, node)
  const { county } = branch
  const { presented, deviceAt, admitted, note } = input
  const said = input.name.trim()
  const hash = hashOf([gatheringId, input])
  const known = await ctx.find(sql<Check & { contentHash: Buffer }>`
    select ${columns}, d.content_hash from floating.door_check d where d.county = ${county} and d.id = ${checkId}`)
  const before = checkIdempotency(known, {}, { contentHash: hash })
  if (before !== undefined) {
    const { contentHash: _hash, ...check } = before
    return check
  }
  await storedGathering(ctx, branch, gatheringId)
  const verdict = await verify(presented, await trustNow(ctx, services), new Date(deviceAt), { afterwards: true })
  const shown =
    verdict.pass === null
      ? await shownByNumber(ctx, services, presented.trim(), dayOf(new Date(deviceAt)))
      : await shownBy(ctx, verdict.pass.copyId)
  if (admitted && shown !== undefined && verdict.pass === null && said !== '' && !soundsAlike(shown.name, said)) throw ofAnother(said)
  const { elsewhere } = await ctx.get(sql<{ elsewhere: boolean }>`
    select floating.shown_elsewhere(${verdict.pass?.copyId ?? null}, ${shown?.memberId ?? null}, ${deviceAt}, ${gatheringId}, make_interval(mins => ${count('FLOW-DOOR', 'sameTimeMinutes', nationalDefault)})) as elsewhere`)
  const name = verdict.pass?.name ?? said
  const guest = {
    // Derive the id from the copy, so that a second scan does not add a second guest.
    memberId: shown?.memberId ?? idWithoutRecord(verdict.pass?.copyId ?? said),
    name: shown?.name ?? name,
    capacity: shown === undefined && verdict.pass === null ? ('OBSERVER' as const) : ('FLOW_IN' as const),
  }
  if (admitted && guest.name === '')
    throw validationError(
      'NAME_NEEDED',
      'body.name',
      '请写下姓名，否则以后没人知道谁来过。',
      'Write down the name, or nobody will know who was there.',
    )
  if (admitted) await admit(ctx, branch, gatheringId, { ...guest, proved: verdict.outcome === 'VALID' }, deviceAt)
  const { outcome, pass } = verdict
  const where = { county, id: checkId, organisationId: branch.id, path: branch.path, gatheringId }
  const seen = { memberId: shown?.memberId ?? null, copyId: pass?.copyId ?? null, outcome, name, branch: pass?.branch ?? '', elsewhere }
  const sentence = pass === null && shown !== undefined ? byNumber(shown) : verdict.sentence
  const made = { admitted, note, byName: ctx.account.name, deviceAt, contentHash: hash }
  await ctx.query(insert('floating.door_check', { ...where, ...seen, sentence, ...made }))
  const data = { gatheringId, outcome, admitted }
  ctx.happened('floating.door.checked', branch, checkId, { person: shown?.memberId ?? null, data })
  return ctx.get(sql<Check>`select ${columns} from floating.door_check d where d.county = ${county} and d.id = ${checkId}`)
}

/** Compares names by pinyin, because staff at the door write a name as they hear it. */
const soundsAlike = (one: string, other: string) => spellPerson(one).pinyin === spellPerson(other).pinyin

const ofAnother = (said: string) =>
  validationError(
    'NAME_NEEDED',
    'body.name',
    `这个号码查到的人不叫“${said}”。请看身份证件核对姓名；拿的是别人的证或信，就重新核验，不填号码，只记姓名。`,
    `The number is not that of “${said}”. Check the name; if the pass or letter is somebody else's, check again without the number and write the name only.`,
  )

/** Returns the result message for a pass or letter that was looked up by number only. */
const byNumber = (shown: Shown) =>
  shown.passState !== 'ACTIVE'
    ? ended(shown).sentence
    : shown.passId === null
      ? { zh: '按证明信上的号码查到。', en: 'Found by the number on the letter.' }
      : { zh: '按证号查到，没有核验二维码。', en: 'Found by the number of the pass; no code was checked.' }

/** Adds the guest to the roster. If the gathering is already confirmed, records a late participation instead. */
async function admit(
  ctx: Context,
  branch: MeetingScope,
  gatheringId: string,
  { proved, ...guest }: { memberId: string; name: string; capacity: 'FLOW_IN' | 'OBSERVER'; proved: boolean },
  at: string,
): Promise<void> {
  if (await admitGuest(ctx, branch, gatheringId, guest, at, proved)) return
  if (guest.capacity === 'FLOW_IN') recordLate(ctx, branch, gatheringId, guest.memberId, guest.name)
}

/** Lists the entry checks in this subtree, newest first. */
export async function listChecks(ctx: Context, node: Node, query: QueryOf<typeof contract.listDoorChecks>) {
  const rows = await ctx.query(sql<Check & { key: string }>`
    select ${columns}, ${keyOfMoment(sql`d.device_at`)} as key from floating.door_check d
    where ${new Scope(node.path).covers(sql`d.path`)} and ${query.gatheringId === undefined ? sql`true` : sql`d.gathering_id = ${query.gatheringId}`}
      and ${afterCursor(query.cursor, { at: sql`d.device_at`, id: sql`d.id` })}
    order by d.device_at desc, d.id desc limit ${query.limit + 1}`)
  return pageOf(rows, query.limit)
}
