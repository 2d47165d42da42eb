/** What organisations ask of the modules after them, which they may not import: those hand it down (`Module.hooks`). */
import { type Context, defineHook, defineSingleHook, type Event, type RawBuilder, type Scope, type LocalizedText, sql } from '#platform'
import { type Kind, kindRules } from './kinds.ts'
import { isWithin } from './paths.ts'

/** `full` counts full members (正式党员); `all` also includes probationary members. */
export interface MemberCounts {
  full: number
  all: number
}

type Count = (ctx: Context, among: RawBuilder<unknown>) => Promise<MemberCounts>

/** Sums the member counts over a relation (county, organisation id) in one statement. */
export const memberCountsHook = defineSingleHook<Count>('organisations.memberCounts')

type Names = (ctx: Context, ids: readonly string[], scope?: Scope) => Promise<Map<string, string>>

/** Maps member IDs to names, for members in the scope (by default the caller's). */
export const memberNamesHook = defineSingleHook<Names>('organisations.memberNames')

/** The days on which a seat's holder must be a full member. Both are inclusive. */
export interface SeatPeriod {
  memberId: string
  from: string
  until: string
}

/** Names the people who were not full members on the first day of their period, or whose membership ended by its last day. */
export const ineligibleHoldersHook =
  defineSingleHook<(ctx: Context, periods: readonly SeatPeriod[]) => Promise<string[]>>('organisations.ineligibleHolders')

/** A member's name, and the days from which their years in the party (党龄) are calculated. */
export interface MembershipDates {
  id: string
  name: string
  joinedOn: string | null
  fullMemberOn: string | null
}

/** Lists the dates of those of these members whom the caller may see. */
export const membershipDatesHook =
  defineSingleHook<(ctx: Context, ids: readonly string[]) => Promise<MembershipDates[]>>('organisations.membershipDates')

interface Departures {
  /** Lists those of these members who were below this path and no longer are, each with the day on which they left. */
  listBelow(ctx: Context, memberIds: readonly string[], path: string): Promise<{ memberId: string; leftOn: string }[]>
  /** SQL: the branches that the members of these events have left. Only `createDeparturesProjection` needs it. */
  select(events: readonly Event[]): RawBuilder<unknown>
}

/** Reads which organisations members have left. */
export const departuresHook = defineSingleHook<Departures>('organisations.departures')

/** Checks whether an organisation's election is under way. */
export const openElectionHook = defineSingleHook<(ctx: Context, organisationId: string) => Promise<boolean>>('organisations.openElection')

/** Unfinished work at an organisation that is about to end: the effects on that work, and the items that must be finished first. */
export interface OpenWork {
  effects: LocalizedText[]
  blockers: LocalizedText[]
}

/**
 * @param isMerged true if another organisation takes over the work
 * @param successorId that organisation
 */
export type FindOpenWork = (
  ctx: Context,
  organisation: { id: string; county: string },
  isMerged: boolean,
  successorId?: string,
) => Promise<OpenWork>

/** Finds a module's unfinished work at an organisation. Keyed by module name. */
export const openWorkHook = defineHook<FindOpenWork>('organisations.openWork')

/** Runs the hooks in turn, because some change the transaction's scope. @param successorId absent for a dissolution */
export async function findOpenWork(ctx: Context, organisation: { id: string; county: string }, successorId?: string): Promise<OpenWork> {
  const found = []
  for (const find of ctx.hooks.all(openWorkHook)) found.push(await find(ctx, organisation, successorId !== undefined, successorId))
  return { effects: found.flatMap(({ effects }) => effects), blockers: found.flatMap(({ blockers }) => blockers) }
}

/** Says what voiding a document does to the records of other modules, and which of them prevent it. */
export const undoPreviewHook = defineSingleHook<(ctx: Context, changeId: string) => Promise<OpenWork>>('organisations.undoPreview')

const counted = async (ctx: Context, among: RawBuilder<unknown>): Promise<MemberCounts> =>
  ctx.hooks.find(memberCountsHook)?.(ctx, among) ?? { full: 0, all: 0 }

/** Counts the organisation's direct members. */
export const countMembers = (ctx: Context, { county, id }: { county: string; id: string }): Promise<MemberCounts> =>
  counted(ctx, sql`select ${county}::text, ${id}::uuid`)

const kindsWithMembers: readonly Kind[] = (Object.keys(kindRules) as Kind[]).filter((kind) => kindRules[kind].holdsMembers)

/** Counts the members of the organisation and its descendants. */
export const countMembersWithin = (ctx: Context, path: string): Promise<MemberCounts> =>
  counted(
    ctx,
    sql`select county, id from organisations.organisation o where ${isWithin(sql`o.path`, path)} and kind = any(${kindsWithMembers}::text[]) and dissolved_on is null`,
  )
