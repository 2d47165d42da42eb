/** Calculates a member's yearly study ledger: gatherings and classes, their topics and minutes, and the hours still required. */
import type { z } from 'zod'
import type { ReturnsOf } from '#contract/operation'
import type { LearnedRow, Ledger, listLedgers } from '#contract/party-life/study'
import type { GatheringSummary } from '#modules/party-life/meetings'
import { rosterOf, withBranchScope } from '#modules/directory/members'
import { findGoLiveDay, findTerm, superiorPaths } from '#modules/directory/organisations'
import { type Context, type Node, type Services, sql } from '#platform'
import { dayOf, nationalDefault, calculateStudyProgress, type StudyCredit, toStudyHourTenths } from '#rules'
import { type Credit, loadStudyYear, type StudyYear } from './hours.ts'

export const yearOf = (ctx: Context, year: string | undefined): string => year ?? dayOf(ctx.now).slice(0, 4)

/** Returns the ids of the branch's seat holders at the end of a past year, or today for the current year. */
async function leadersOf(ctx: Context, organisationId: string, year: string): Promise<Set<string>> {
  const today = dayOf(ctx.now)
  const last = `${year}-12-31`
  const term = await findTerm(ctx, organisationId, last < today ? last : today)
  return new Set(term?.seats.map(({ memberId }) => memberId) ?? [])
}

const sumTenths = (rows: readonly { minutes: number }[], year: string, at: string): number =>
  toStudyHourTenths(
    rows.reduce((sum, { minutes }) => sum + minutes, 0),
    { on: `${year}-01-01`, at },
  )

/** Lists everything that counts towards a member's required hours. */
const listCredits = ({ records, imported }: StudyYear, memberId: string, goLiveOn: string | null): StudyCredit[] =>
  [...(records.get(memberId) ?? []), ...(imported.get(memberId) ?? [])].map((record) => {
    const day = 'heldOn' in record ? record.heldOn : 'lastDay' in record ? record.lastDay : record.countedOn
    return { ...record, isBeforeGoLive: day < (goLiveOn ?? '') }
  })

/** Returns the caller's home branch, whichever post they act in. */
export const homeOf = (ctx: Context): Node | undefined => ctx.account.posts.find(({ role }) => role === 'MEMBER')?.node

/** Returns the caller's ledger for a year, latest first. Empty if the caller is not a member. */
export async function myLedger(ctx: Context, services: Pick<Services, 'secrets'>, year: string): Promise<z.output<typeof Ledger>> {
  const memberId = ctx.account.subjectId
  const home = homeOf(ctx)
  const isLeader = home !== undefined && memberId !== null && (await leadersOf(ctx, home.id, year)).has(memberId)
  const at = home?.county ?? nationalDefault.at
  const study = await loadStudyYear(ctx, services, memberId === null ? [] : [memberId], { year, at })
  const records = study.records.get(memberId ?? '') ?? []
  const goLiveOn = await findGoLiveDay(ctx, home)
  const learning = calculateStudyProgress(listCredits(study, memberId ?? '', goLiveOn), isLeader, year, dayOf(ctx.now), at, goLiveOn)
  const online = study.completions.get(memberId ?? '') ?? []
  return {
    year,
    learning,
    imported: (study.imported.get(memberId ?? '') ?? []).map(({ id, period, title, training, minutes }) => ({
      id,
      period,
      title,
      training,
      minutes,
    })),
    online: online.map(({ memberId: _member, ...row }) => row),
    onlineTenths: sumTenths(online, year, at),
    items: await serializeLedgerRows(
      ctx,
      records.filter((record) => 'gatheringId' in record),
      study.gatherings,
    ),
    classes: records
      .filter((record) => 'caseId' in record)
      .map(({ memberId: _member, training: _training, capped: _capped, ...row }) => row),
  }
}

async function serializeLedgerRows(
  ctx: Context,
  rows: readonly Credit[],
  gatherings: ReadonlyMap<string, GatheringSummary>,
): Promise<z.output<typeof LearnedRow>[]> {
  const counties = [...new Set(rows.map(({ county }) => county))]
  const ids = rows.map(({ gatheringId }) => gatheringId)
  const studied = await ctx.query(sql<{ id: string; titles: string[] }>`
    select gathering_id as id, array(select i ->> 'title' from jsonb_array_elements(items) i) as titles from study.collective
    where county = any(${counties}::text[]) and gathering_id = any(${ids}::uuid[])`)
  const titles = new Map(studied.map((row) => [row.id, row.titles]))
  return rows.map(({ gatheringId, organisationId, heldOn, minutes, training }) => ({
    gatheringId,
    organisationId,
    heldOn,
    minutes,
    training,
    title: gatherings.get(gatheringId)?.title ?? '',
    kinds: gatherings.get(gatheringId)?.kinds ?? [],
    studied: titles.get(gatheringId) ?? [],
  }))
}

/** Summarises each branch member's ledger, in roster order. Of online study, only required courses count. */
export async function calculateBranchLedgers(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  branch: Node,
  year: string,
): Promise<ReturnsOf<typeof listLedgers>> {
  const roster = await rosterOf(ctx, branch)
  const memberIds = roster.map(({ memberId }) => memberId)
  const leaders = await leadersOf(ctx, branch.id, year)
  const goLiveOn = await findGoLiveDay(ctx, branch)
  // Hours earned at a host branch or before a transfer lie outside the caller's scope. Only totals of the caller's roster are returned.
  const wholeTree = { ...branch, path: superiorPaths(branch.path)[0] ?? branch.path }
  const study = await withBranchScope(ctx, wholeTree, (wide) => loadStudyYear(wide, services, memberIds, { year, at: branch.county }))
  return {
    year,
    items: roster.map(({ memberId, name }) => {
      const records = study.records.get(memberId) ?? []
      const credits = listCredits(study, memberId, goLiveOn)
      const learning = calculateStudyProgress(credits, leaders.has(memberId), year, dayOf(ctx.now), branch.county, goLiveOn)
      const online = (study.completions.get(memberId) ?? []).filter(({ isRequired }) => isRequired)
      return {
        memberId,
        name,
        gatherings: records.filter((record) => 'gatheringId' in record).length,
        classes: records.filter((record) => 'caseId' in record).length,
        learning,
        onlineTenths: sumTenths(online, year, branch.county),
        importedTenths: sumTenths(study.imported.get(memberId) ?? [], year, branch.county),
      }
    }),
  }
}

/** `calculateBranchLedgers` with an audit row. */
export async function listBranchLedgers(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  branch: Node,
  year: string,
): Promise<ReturnsOf<typeof listLedgers>> {
  const ledgers = await calculateBranchLedgers(ctx, services, branch, year)
  ctx.audit({ operation: 'study.listLedgers', county: branch.county, subjectId: branch.id, rows: ledgers.items.length })
  return ledgers
}
