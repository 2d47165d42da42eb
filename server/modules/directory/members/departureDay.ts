/** Fits the day of a departure or an arrival into the member's history, so that it is stored as entered. */
import { randomUUID } from 'node:crypto'
import { memberChanges } from '#contract/directory/members'
import { type Context, type LocalizedText, sql } from '#platform'
import { formatDayWithYear } from '#rules'
import { deleteStay, type Stay } from './affiliation.ts'
import { type AssumedRegistration, isRestructuring, listLedgerEntries, type StoredEntry, voidLedgerEntries } from './ledger.ts'

/** `end` is the end or suspension of a membership. */
export type DayKind = 'end' | 'move' | 'arrival'

interface DatedChange {
  kind: DayKind
  on: string
  joinedOn: string | null
}

const changesRoster = ({ gain, kind }: StoredEntry): boolean => gain !== 0 || kind === 'MOVED_IN' || kind === 'MOVED_OUT'

/** A merger or split took along a person who had already left. In another county, their record cannot go back. */
const isNeedlessMove = (entry: StoredEntry, entries: readonly StoredEntry[]): boolean =>
  isRestructuring(entry) && entries.some((other) => other.organisationId === entry.otherId && other.county === entry.county)

/** Finds the suspension that is in force, if it began after this day. A status correction can be one. */
export function findLaterSuspension(entries: readonly StoredEntry[], on: string): StoredEntry | undefined {
  const last = entries.findLast(changesRoster)
  return (last?.kind === 'SUSPENDED' || last?.kind === 'CORRECTED_OUT') && last.on > on ? last : undefined
}

/**
 * Finds the last entry that makes a day impossible. A registration without a stated day is no obstacle to a departure, and neither is a
 * later merger, split or suspension to the end of a membership.
 * @param entries the member's entries in one county
 */
export function findDayConflict(entries: readonly StoredEntry[], { kind, on, joinedOn }: DatedChange): StoredEntry | undefined {
  const suspension = kind === 'end' ? findLaterSuspension(entries, on) : undefined
  const isAssumed = (entry: StoredEntry) =>
    entry.isAssumed || (entry.kind === 'REGISTERED' && suspension?.replaced?.registration !== undefined)
  const givesWay = (entry: StoredEntry) =>
    isAssumed(entry)
      ? kind !== 'arrival' && on >= (joinedOn ?? '')
      : kind === 'end' && (entry === suspension || isNeedlessMove(entry, entries))
  return entries
    .filter((entry) => changesRoster(entry) && entry.on > on && !givesWay(entry))
    .toSorted((a, b) => a.on.localeCompare(b.on))
    .at(-1)
}

/** Says which entry a day contradicts, without a full stop. */
export function describeDayConflict(name: string, { on, kind }: StoredEntry): LocalizedText {
  const [day, words] = [formatDayWithYear(on), memberChanges.words[kind]]
  return {
    zh: `所填日期早于${name}${day.zh}的“${words.zh}”记录`,
    en: `The date is before the entry “${words.en}” of ${day.en} for ${name}`,
  }
}

/** Changes the day of a member's registration and of their first affiliation. @returns the earlier values */
export async function setRegistrationDay(
  ctx: Context,
  { county, memberId }: Pick<Stay, 'county' | 'memberId'>,
  { on, said }: AssumedRegistration,
): Promise<AssumedRegistration | undefined> {
  const matchesMember = sql`county = ${county} and member_id = ${memberId}`
  await ctx.query(sql`update members.change set on_day = ${on} where ${matchesMember} and kind = 'REGISTERED'`)
  return ctx.find(sql<AssumedRegistration>`
    update members.affiliation a set valid_from = least(${on}::date, a.valid_to), said = ${said}
    from (select id, valid_from, said from members.affiliation where ${matchesMember} order by valid_from, valid_to nulls last limit 1) first
    where a.county = ${county} and a.id = first.id returning first.valid_from as "on", first.said`)
}

interface FittedDay {
  /** The entered day, or the earliest possible one. */
  on: string
  /** The branch on that day. */
  organisationId: string
  /** Set if the registration was moved back. */
  registration: AssumedRegistration | undefined
}

/**
 * Makes room for a change on its day: moves a registration without a stated day back to the start of that year, and voids the transfers
 * of a later merger or split. A day that stays impossible is replaced by that of the entry in its way; the caller must record both.
 * @param stay the member's current branch
 * @param exceptIds the entries of the change itself, if it is being amended
 */
export async function fitDay(ctx: Context, stay: Stay, change: DatedChange, exceptIds: readonly string[] = []): Promise<FittedDay> {
  const entries = (await listLedgerEntries(ctx, [stay.county], stay.memberId)).filter(({ id }) => !exceptIds.includes(id))
  const on = findDayConflict(entries, change)?.on ?? change.on
  const later = change.kind === 'arrival' ? [] : entries.filter((entry) => entry.on > on)
  const moves = later.filter(isRestructuring)
  for (const { kind, organisationId, on: since } of moves)
    if (kind === 'MOVED_IN') await deleteStay(ctx, { ...stay, organisationId }, since)
  await voidLedgerEntries(ctx, moves, { correctionId: randomUUID(), reason: '党组织调整时已不在册' })
  const since = [`${on.slice(0, 4)}-01-01`, change.joinedOn ?? ''].toSorted()[1] ?? on
  const registration = later.some(({ isAssumed }) => isAssumed) ? await setRegistrationDay(ctx, stay, { on: since, said: true }) : undefined
  return { on, organisationId: moves[0]?.organisationId ?? stay.organisationId, registration }
}
