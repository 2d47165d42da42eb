/** Loads a gathering with all its parts and serialises it for the API. */
import type { z } from 'zod'
import type { Gathering } from '#contract/party-life/meetings'
import { apart } from '#modules/directory/members'
import { type Context, sql } from '#platform'
import { headsOf, liveVerdicts, readVerdict } from '#rules'
import { inWords } from './amend.ts'
import { contributionsTo } from './contributions.ts'
import { confirmersOf, isGivenBack, mayConfirm } from './contributors.ts'
import { isAltered } from './digest.ts'
import type { MeetingScope } from './scope.ts'
import { isFellow, mustBeOpen, type Roster, rosterRows, settled, stored } from './read.ts'
import { signaturesOf } from './sign.ts'
import { mayDo } from './states.ts'

/** Hides other people's leave reasons from ordinary members and guests. */
const discreet = (ctx: Context, roster: Roster): Roster =>
  isFellow(ctx) ? roster.map((row) => (row.memberId === ctx.caller.account?.subjectId ? row : { ...row, leaveReason: null })) : roster

/** Returns the gathering after checking the caller's access and comparing its digest with the audit log. */
export async function read(ctx: Context, organisation: MeetingScope, id: string): Promise<z.output<typeof Gathering>> {
  await mustBeOpen(ctx, organisation, id)
  const gathering = await get(ctx, organisation, id)
  return { ...gathering, altered: await isAltered(ctx, gathering) }
}

/** Returns the gathering as the response to a step. Skips the digest check, because steps reject an altered record. */
export async function get(ctx: Context, organisation: MeetingScope, id: string): Promise<z.output<typeof Gathering>> {
  const { county } = organisation
  // Pipelined into one round trip.
  const [gathering, roster, signatures, contributions, amendments] = await Promise.all([
    stored(ctx, organisation, id),
    rosterRows(ctx, county, id),
    signaturesOf(ctx, county, id),
    contributionsTo(ctx, county, id),
    ctx.query(sql<Omit<z.output<typeof Gathering>['amendments'][number], 'words'>>`
        select id, at, by_name, field, old, new, reason from meetings.amendment
        where county = ${county} and gathering_id = ${id} order by at`),
  ])
  const { recorderAccountId: _recorder, hands: _hands, fileIds, recordHash, told, ...row } = gathering
  const files =
    fileIds.length === 0
      ? []
      : await ctx.query(sql<z.output<typeof Gathering>['files'][number]>`
    select id as "fileId", name, media_type from platform.file where id = any(${fileIds}::uuid[])`)
  const sameNames = await apart(ctx, county, roster, !isFellow(ctx))
  const counted = headsOf(roster)
  const verdicts = settled.includes(row.state) ? await fixedVerdicts(ctx, county, id) : liveVerdicts(row, counted)
  const others = row.state === 'DRAFT_MINUTES' && ctx.caller.account !== null ? await confirmersOf(ctx, organisation, gathering) : []
  return {
    ...row,
    ...(settled.includes(row.state) ? {} : { expected: counted.expected, present: counted.present }),
    // Older records lack these fields.
    speeches: row.speeches.map((speech) => ({ ...beforeProposals, ...speech })),
    resolutions: row.resolutions.map((resolution) => ({ ...beforePapers, ...resolution })),
    organisationName: organisation.name,
    putOff: told?.putOff ?? null,
    roster: discreet(ctx, roster).map((one) => ({ ...one, apart: sameNames.get(one.memberId) ?? null })),
    contributions,
    amendments: amendments.map((one) => ({ ...one, words: inWords(row, roster, one) })),
    signatures,
    files,
    verdicts,
    altered: false,
    may: mayDo(ctx, { ...row, roster, signatures }, await mayConfirm(ctx, organisation, others)),
    givenBack: row.state === 'DRAFT_MINUTES' && isGivenBack(organisation, { recordHash }),
    confirmers: others.map(({ name, role, organisationName }) => ({ name, role, organisationName })),
  }
}

const beforeProposals = { itemId: null, proposal: false }
const beforePapers = { papers: null }

async function fixedVerdicts(ctx: Context, county: string, id: string) {
  const verdicts = await ctx.query(sql<Omit<z.output<typeof Gathering>['verdicts'][number], 'reads'>>`
    select id as "segmentId", kind, valid, eligible, present, need, sentence, rule_id from meetings.segment
    where county = ${county} and gathering_id = ${id} and valid is not null order by place`)
  return verdicts.map((verdict) => ({ ...verdict, reads: readVerdict(verdict) }))
}
