/** The record: what was said and resolved, written by one person, to be confirmed by another. */
import { resolutionKindsAt } from '#contract/party-life/meetings'
import type * as recording from '#contract/party-life/record'
import type { BodyOf } from '#contract/operation'
import { type Context, DomainError, hashOf, assertOwnsFiles, assertNoViolation, sql, validationError } from '#platform'
import { dayOf, decidersAt, headsOf, heldAmiss, isLateEntry, judgeVote, rollAmiss, votesAmiss } from '#rules'
import type { MeetingScope } from './scope.ts'
import { tellConfirmers, withHand } from './contributors.ts'
import { heldOn, type Roster, rosterRows, type Stored, stored } from './read.ts'
import { snapshotRoster } from './roster.ts'
import { dropSignatures, putSignature, saysSomething } from './sign.ts'
import { assertMay } from './states.ts'
import { set } from './steps.ts'

type Input = BodyOf<typeof recording.putRecord>
type Resolutions = readonly Input['resolutions'][number][]

/** Each resolution by the rule of its kind. @throws DomainError VOTES_DO_NOT_ADD_UP when more votes were cast than people could */
export function judgeAll(resolutions: Resolutions, roster: Roster, gathering: Stored) {
  const counted = headsOf(roster)
  return resolutions.map((given, i) => {
    // What was recorded before papers were counted has none.
    const resolution = { ...given, papers: given.papers ?? null }
    const amiss = votesAmiss(resolution, counted)
    if (amiss !== undefined) {
      throw validationError('VOTES_DO_NOT_ADD_UP', `body.resolutions.${i}.${amiss.field}`, amiss.sentence.zh, amiss.sentence.en)
    }
    return { ...resolution, ...judgeVote(resolution, counted, decidersAt(gathering)) }
  })
}

/** @throws DomainError INVALID for what is not decided there: cadres by a branch, admissions by a committee above */
function refuseForeign(resolutions: Resolutions, gathering: Stored): void {
  const foreign = resolutions.findIndex(({ kind }) => !resolutionKindsAt(gathering).includes(kind))
  if (foreign < 0) return
  throw validationError(
    'INVALID',
    `body.resolutions.${foreign}.kind`,
    gathering.aboveBranches ? '接收和转正由支部党员大会表决，请选择别的事项。' : '干部任免由党委讨论决定，请选择别的事项。',
    gathering.aboveBranches
      ? 'Admissions are voted on by branches; choose another kind.'
      : 'Cadres are decided on by committees above; choose another kind.',
  )
}

/**
 * Writes the record; may be written again until it is confirmed. The same record sent twice is written once, also when the sender has
 * meanwhile seen what became of the first.
 */
export async function record(ctx: Context, organisation: MeetingScope, id: string, input: Input): Promise<void> {
  const gathering = await stored(ctx, organisation, id, true)
  const { version, ...content } = input
  const hash = hashOf([ctx.account.id, content])
  if (gathering.recordHash?.equals(hash) === true && version <= gathering.version) return
  assertMay('record', gathering.state)
  if (version !== gathering.version) throw new DomainError('STALE_VERSION')
  assertNoViolation(heldAmiss(input, ctx.now, organisation.county))
  const day = heldOn(input.actualStart)
  const when = { on: day, at: organisation.county }
  // Written up later under the day it was held: who belonged then was expected.
  if (day !== gathering.heldOn) await snapshotRoster(ctx, organisation, gathering, day)
  const roster = await rosterRows(ctx, organisation.county, id)
  assertNoViolation(rollAmiss(input, roster))
  const hostName = roster.find((row) => row.memberId === input.hostId)?.name ?? ''
  refuseForeign(input.resolutions, gathering)
  const resolutions = judgeAll(input.resolutions, roster, gathering)
  await assertOwnsFiles(ctx, input.fileIds, gathering.fileIds)
  const late = isLateEntry(when, dayOf(ctx.now))
  const { actualStart, actualEnd, hostId, agenda, speeches, minutes, fileIds } = input
  const written = { actualStart, actualEnd, heldOn: day, hostId, hostName, agenda, speeches, minutes, fileIds, resolutions }
  const recorder = { recorderAccountId: ctx.account.id, recorderName: ctx.account.name, recordHash: hash, hands: withHand(ctx, gathering) }
  const entry = { lateEntry: late, lateReason: late ? input.lateReason : '' }
  await set(ctx, gathering, { state: 'DRAFT_MINUTES', ...written, ...entry, ...recorder })
  await dropSignatures(ctx, gathering)
  // What was written so far is kept; an empty page is signed by nobody.
  if (input.sign && saysSomething(input)) {
    await putSignature(ctx, gathering, 'RECORDER')
    if (ctx.account.subjectId === input.hostId) await putSignature(ctx, gathering, 'HOST')
  }
  await tellConfirmers(ctx, organisation, await stored(ctx, organisation, id))
  ctx.happened('meetings.gathering.recorded', organisation, id)
}

/**
 * After the roll was changed. Once the record is written, who was present decides about its resolutions, and whoever confirms has to look again.
 * @param ofOthers whoever changed it marked somebody else, and so has a hand in the record
 */
export async function rollChanged(ctx: Context, organisation: MeetingScope, before: Stored, ofOthers: boolean): Promise<void> {
  const { county, id, state } = before
  if (ofOthers)
    await ctx.query(sql`update meetings.gathering set hands = ${withHand(ctx, before)}::uuid[] where county = ${county} and id = ${id}`)
  if (state !== 'DRAFT_MINUTES') return
  const [gathering, roster] = await Promise.all([stored(ctx, organisation, id), rosterRows(ctx, county, id)])
  const resolutions = judgeAll(gathering.resolutions, roster, gathering)
  await set(ctx, gathering, { resolutions })
  if (!ofOthers) return
  await dropSignatures(ctx, gathering)
  await tellConfirmers(ctx, organisation, gathering)
}
