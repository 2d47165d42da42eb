/** Loads a gathering with all its parts and serialises it for the API. */
import type { z } from 'zod'
import type { Gathering } from '#contract/party-life/meetings'
import { disambiguateNames } from '#modules/directory/members'
import { type Context, sql } from '#platform'
import { countRoster, liveVerdicts, classifyVerdict } from '#rules'
import { formatAmendment } from './amendmentText.ts'
import { listContributions } from './contributions.ts'
import { confirmersOf, findMissingConfirmer, isReturned, mayConfirm } from './contributors.ts'
import { isAltered } from './digest.ts'
import type { MeetingScope } from './scope.ts'
import { isMemberOrGuest, assertCanReadGathering, type Roster, rosterRows, confirmedStates, loadGathering } from './read.ts'
import { signaturesOf } from './sign.ts'
import { allowedGatheringSteps } from './states.ts'

/** Hides other people's leave reasons from ordinary members and guests. */
const redactLeaveReasons = (ctx: Context, roster: Roster): Roster =>
  isMemberOrGuest(ctx)
    ? roster.map((row) => (row.memberId === ctx.caller.account?.subjectId ? row : { ...row, leaveReason: null }))
    : roster

/** Returns the gathering after checking the caller's access and comparing its digest with the audit log. */
export async function getVerifiedGathering(ctx: Context, organisation: MeetingScope, id: string): Promise<z.output<typeof Gathering>> {
  await assertCanReadGathering(ctx, organisation, id)
  const gathering = await getGatheringDetail(ctx, organisation, id)
  return { ...gathering, altered: await isAltered(ctx, gathering) }
}

/** Returns the gathering as the response to a step. Skips the digest check, because steps reject an altered record. */
export async function getGatheringDetail(ctx: Context, organisation: MeetingScope, id: string): Promise<z.output<typeof Gathering>> {
  const { county } = organisation
  // Pipelined into one round trip.
  const [gathering, roster, signatures, contributions, amendments] = await Promise.all([
    loadGathering(ctx, organisation, id),
    rosterRows(ctx, county, id),
    signaturesOf(ctx, county, id),
    listContributions(ctx, county, id),
    ctx.query(sql<Omit<z.output<typeof Gathering>['amendments'][number], 'words'>>`
        select id, at, by_name, field, old, new, reason from meetings.amendment
        where county = ${county} and gathering_id = ${id} order by at`),
  ])
  const { recorderAccountId: _recorder, hands: _hands, fileIds, recordHash, told, ...row } = gathering
  const files =
    fileIds.length === 0
      ? []
      : await ctx.query(sql<z.output<typeof Gathering>['files'][number]>`
    select id as "fileId", name, media_type from platform.file where id = any(${fileIds}::uuid[]) order by array_position(${fileIds}::uuid[], id)`)
  const sameNames = await disambiguateNames(ctx, county, roster, !isMemberOrGuest(ctx))
  const headcount = countRoster(roster)
  const verdicts = confirmedStates.includes(row.state) ? await listStoredVerdicts(ctx, county, id) : liveVerdicts(row, headcount)
  const confirmers = row.state === 'DRAFT_MINUTES' && ctx.caller.account !== null ? await confirmersOf(ctx, organisation, gathering) : []
  return {
    ...row,
    ...(confirmedStates.includes(row.state) || row.imported === true ? {} : { expected: headcount.expected, present: headcount.present }),
    // Older records lack these fields.
    speeches: row.speeches.map((speech) => ({ ...speechDefaults, ...speech })),
    resolutions: row.resolutions.map((resolution) => ({ ...resolutionDefaults, ...resolution })),
    organisationName: organisation.name,
    putOff: told?.putOff ?? null,
    roster: redactLeaveReasons(ctx, roster).map((one) => ({ ...one, apart: sameNames.get(one.memberId) ?? null })),
    contributions,
    amendments: amendments.map((one) => ({ ...one, words: formatAmendment(row, roster, one) })),
    signatures,
    files,
    verdicts,
    altered: false,
    may: allowedGatheringSteps(ctx, { ...row, roster, signatures }, await mayConfirm(ctx, organisation, confirmers)),
    ...(row.state === 'DRAFT_MINUTES' && confirmers.length === 0 && { staffingNotice: await findMissingConfirmer(ctx, id) }),
    givenBack: row.state === 'DRAFT_MINUTES' && isReturned(organisation, { recordHash }),
    confirmers: confirmers.map(({ name, role, organisationName }) => ({ name, role, organisationName })),
  }
}

const speechDefaults = { itemId: null, proposal: false }
const resolutionDefaults = { papers: null }

async function listStoredVerdicts(ctx: Context, county: string, id: string) {
  const verdicts = await ctx.query(sql<Omit<z.output<typeof Gathering>['verdicts'][number], 'reads'>>`
    select id as "segmentId", kind, valid, eligible, present, need, sentence, rule_id from meetings.segment
    where county = ${county} and gathering_id = ${id} and valid is not null order by place`)
  return verdicts.map((verdict) => ({ ...verdict, reads: classifyVerdict(verdict) }))
}
