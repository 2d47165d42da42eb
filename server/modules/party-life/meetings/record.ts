/** Writes a gathering's record: minutes, speeches and resolutions. A second person confirms it later. */
import { resolutionKindsAt } from '#contract/party-life/meetings'
import type * as recording from '#contract/party-life/record'
import type { BodyOf } from '#contract/operation'
import { type Context, DomainError, hashOf, assertOwnsFiles, assertNoViolation, sql, validationError, holdFiles } from '#platform'
import {
  dayOf,
  votingBodyOf,
  countRoster,
  validateRecordBasics,
  isLateEntry,
  evaluateVote,
  validateAgainstRoster,
  validateVoteCounts,
} from '#rules'
import type { MeetingScope } from './scope.ts'
import { notifyConfirmers, contributorsWithCaller } from './contributors.ts'
import { heldOn, type Roster, rosterRows, type StoredGathering, loadGathering } from './read.ts'
import { snapshotRoster } from './roster.ts'
import { dropSignatures, putSignature, hasContent } from './sign.ts'
import { assertStepAllowed } from './states.ts'
import { updateGathering } from './steps.ts'

type Input = BodyOf<typeof recording.putRecord>
type Resolutions = readonly Input['resolutions'][number][]

/**
 * Evaluates each resolution by the rule for its kind.
 * @throws DomainError VOTES_DO_NOT_ADD_UP if there are more votes than voters
 */
export function evaluateResolutions(resolutions: Resolutions, roster: Roster, gathering: StoredGathering) {
  const headcount = countRoster(roster)
  return resolutions.map((given, i) => {
    // Older records have no ballot paper counts.
    const resolution = { ...given, papers: given.papers ?? null }
    const violation = validateVoteCounts(resolution, headcount)
    if (violation !== undefined) {
      throw validationError('VOTES_DO_NOT_ADD_UP', `body.resolutions.${i}.${violation.field}`, violation.sentence.zh, violation.sentence.en)
    }
    return { ...resolution, ...evaluateVote(resolution, headcount, votingBodyOf(gathering)) }
  })
}

/**
 * Rejects resolutions outside the organisation's authority: cadre decisions by a branch, or admissions by a higher committee.
 * @throws DomainError INVALID
 */
function assertResolutionKindsAllowed(resolutions: Resolutions, gathering: StoredGathering): void {
  const invalidIndex = resolutions.findIndex(({ kind }) => !resolutionKindsAt(gathering).includes(kind))
  if (invalidIndex < 0) return
  throw validationError(
    'INVALID',
    `body.resolutions.${invalidIndex}.kind`,
    gathering.aboveBranches ? '接收和转正须由支部党员大会表决，请选择其他事项。' : '干部任免须由党委讨论决定，请选择其他事项。',
    gathering.aboveBranches
      ? 'Admissions are voted on by branches; choose another kind.'
      : 'Cadres are decided on by committees above; choose another kind.',
  )
}

/** Writes or rewrites the record until it is confirmed. Idempotent, even if the retry carries the version created by the first request. */
export async function writeRecord(ctx: Context, organisation: MeetingScope, id: string, input: Input): Promise<void> {
  const gathering = await loadGathering(ctx, organisation, id, true)
  const { version, ...content } = input
  const hash = hashOf([ctx.account.id, content])
  if (gathering.recordHash?.equals(hash) === true && version <= gathering.version) return
  assertStepAllowed('record', gathering.state)
  if (version !== gathering.version) throw new DomainError('STALE_VERSION')
  assertNoViolation(validateRecordBasics(input, ctx.now, organisation.county))
  const day = heldOn(input.actualStart)
  const when = { on: day, at: organisation.county }
  // If the record gives a different day, rebuild the roster from the members of that day.
  if (day !== gathering.heldOn) await snapshotRoster(ctx, organisation, gathering, day)
  const roster = await rosterRows(ctx, organisation.county, id)
  assertNoViolation(validateAgainstRoster(input, roster))
  const hostName = roster.find((row) => row.memberId === input.hostId)?.name ?? ''
  assertResolutionKindsAllowed(input.resolutions, gathering)
  const resolutions = evaluateResolutions(input.resolutions, roster, gathering)
  await assertOwnsFiles(ctx, input.fileIds, gathering.fileIds)
  const late = isLateEntry(when, dayOf(ctx.now))
  const { actualStart, actualEnd, hostId, agenda, speeches, minutes, fileIds } = input
  const written = { actualStart, actualEnd, heldOn: day, hostId, hostName, agenda, speeches, minutes, fileIds, resolutions }
  const recorder = {
    recorderAccountId: ctx.account.id,
    recorderName: ctx.account.name,
    recordHash: hash,
    hands: contributorsWithCaller(ctx, gathering),
  }
  const entry = { lateEntry: late, lateReason: late ? input.lateReason : '' }
  await updateGathering(ctx, gathering, { state: 'DRAFT_MINUTES', ...written, ...entry, ...recorder })
  await holdFiles(ctx, 'meetings.gathering', id, fileIds)
  await dropSignatures(ctx, gathering)
  // An empty draft is saved but not signed.
  if (input.sign && hasContent(input)) {
    await putSignature(ctx, gathering, 'RECORDER')
    if (ctx.account.subjectId === input.hostId) await putSignature(ctx, gathering, 'HOST')
  }
  await notifyConfirmers(ctx, organisation, await loadGathering(ctx, organisation, id))
  ctx.happened('meetings.gathering.recorded', organisation, id)
}

/**
 * Handles an attendance change. If the record is written, re-evaluates its resolutions and raises its version, so the confirmer must review
 * it again.
 * @param isContributor whether the change makes the caller a contributor to the record
 */
export async function onAttendanceChanged(
  ctx: Context,
  organisation: MeetingScope,
  before: StoredGathering,
  isContributor: boolean,
): Promise<void> {
  const { county, id, state } = before
  if (isContributor)
    await ctx.query(
      sql`update meetings.gathering set hands = ${contributorsWithCaller(ctx, before)}::uuid[] where county = ${county} and id = ${id}`,
    )
  if (state !== 'DRAFT_MINUTES') return
  const [gathering, roster] = await Promise.all([loadGathering(ctx, organisation, id), rosterRows(ctx, county, id)])
  const resolutions = evaluateResolutions(gathering.resolutions, roster, gathering)
  await updateGathering(ctx, gathering, { resolutions })
  if (!isContributor) return
  await dropSignatures(ctx, gathering)
  await notifyConfirmers(ctx, organisation, gathering)
}
