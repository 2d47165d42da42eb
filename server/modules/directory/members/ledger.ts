/** The ledger of membership changes, with one row per change. */
import { randomUUID } from 'node:crypto'
import type { memberChanges } from '#contract/directory/members'
import { type Context, sql } from '#platform'
import type { StatusValues } from './currentStatus.ts'

/** The first day of a member whose registration did not state one, before an earlier departure moved it back. */
export interface AssumedRegistration {
  on: string
  /** See `members.affiliation.said`. */
  said: boolean
}

/** The values that an entry replaced. */
export interface ReplacedValues {
  status?: Partial<StatusValues>
  groupId?: string | null
  registration?: AssumedRegistration | undefined
  /** The later suspension that this end of a membership voided. */
  suspension?: StoredEntry | undefined
  /** Set on a transfer that has the day of a correction, because the day on which the record moved is not stored. */
  isDayUnknown?: true | undefined
}

export interface MemberLedgerEntry {
  county: string
  memberId: string
  /** The branch whose statistics include the change. */
  organisationId: string
  /** The effective day, Asia/Shanghai. */
  on: string
  kind: (typeof memberChanges)[number]
  /** The change in the branch's member count: 1, 0 or -1. Applicants and suspended members are not counted. */
  gain: number
  /** For a transfer: the other branch, if it is in the province. */
  otherId?: string | null
  paper?: string
  caseId?: string | null | undefined
  replaced?: ReplacedValues | null
  /** The day that was entered, if it was impossible and `on` is used instead. */
  enteredOn?: string | null
}

export interface StoredEntry extends Required<MemberLedgerEntry> {
  id: string
  /** With microseconds, as PostgreSQL writes it. */
  recordedAt: string
  /** A registration whose day is only that of its entry or import. */
  isAssumed: boolean
}

/** The papers of the transfers that a merger or a split makes. */
export const restructuringPapers = { merged: '党组织合并', split: '党组织拆分' } as const

/** The paper of the entries that a floating registration makes. */
export const floatingPaper = '流动党员登记'

/** Checks whether a merger or a split made this transfer. */
export const isRestructuring = ({ paper = '' }: Pick<MemberLedgerEntry, 'paper'>): boolean =>
  paper === restructuringPapers.merged || paper === restructuringPapers.split

/** Checks whether the member moved with their whole branch or a part of it, so that no user entered this transfer for them. */
export const isWholesale = ({ paper = '' }: Pick<MemberLedgerEntry, 'paper'>): boolean =>
  isRestructuring({ paper }) || paper.startsWith('整建制转接')

const recordedDay = sql`(c.recorded_at at time zone 'Asia/Shanghai')::date`

/** SQL: entry `c` is a registration on the day of its entry, or on the 31 December before it, which an import uses. */
export const isAssumedRegistrationSql = sql<boolean>`(c.kind = 'REGISTERED'
  and c.on_day in (${recordedDay}, date_trunc('year', ${recordedDay})::date - 1))`

/** Lists the entries of a member in these counties that the caller may see, in the order of their entry. */
export const listLedgerEntries = (ctx: Context, counties: readonly string[], memberId: string): Promise<StoredEntry[]> =>
  ctx.query(sql<StoredEntry>`
    select county, id, member_id, organisation_id, on_day as "on", kind, gain, other_id, paper, case_id, replaced, entered_on,
      recorded_at::text, ${isAssumedRegistrationSql} as is_assumed
    from members.change c where county = any(${counties}::text[]) and member_id = ${memberId} order by place`)

export interface Voiding {
  correctionId: string
  reason: string
  /** Default: the caller. */
  byName?: string
}

/**
 * Copies an entry to the history of mistakes.
 * @param id the id of the copy
 */
const copyToHistory = (ctx: Context, entry: StoredEntry, id: string, { correctionId, reason, byName }: Voiding, amendedTo: string | null) =>
  ctx.query(sql`
    insert into members.voided_change (county, id, member_id, organisation_id, on_day, kind, gain, other_id, paper, recorded_at, place,
      correction_id, amended_to, reason, by_name, voided_at)
    select county, ${id}, member_id, organisation_id, on_day, kind, gain, other_id, paper, recorded_at, place,
      ${correctionId}, ${amendedTo}, ${reason}, ${byName ?? ctx.caller.account?.name ?? ''}, ${ctx.now}
    from members.change where county = ${entry.county} and id = ${entry.id}`)

/** Moves entries from the ledger to its history. Does not update the member's record. */
export async function voidLedgerEntries(ctx: Context, entries: readonly StoredEntry[], voiding: Voiding): Promise<void> {
  for (const entry of entries) {
    await copyToHistory(ctx, entry, entry.id, voiding, null)
    await ctx.query(sql`delete from members.change where county = ${entry.county} and id = ${entry.id}`)
  }
}

/** Gives an entry another day and the last place in the order of entry, and keeps its earlier form in the history. Does not update the member's record. */
export async function amendLedgerEntry(
  ctx: Context,
  entry: StoredEntry,
  { on, organisationId, gain, replaced }: Pick<StoredEntry, 'on' | 'organisationId' | 'gain' | 'replaced'>,
  voiding: Voiding,
): Promise<void> {
  // A locked year knows entries by id. One that counts differently gets a new id, so that the open year adjusts for both forms.
  const keepsId = organisationId === entry.organisationId && gain === entry.gain && on.slice(0, 4) === entry.on.slice(0, 4)
  const [id, copyId] = keepsId ? [entry.id, randomUUID()] : [randomUUID(), entry.id]
  await copyToHistory(ctx, entry, copyId, voiding, on)
  await ctx.query(sql`
    update members.change set id = ${id}, on_day = ${on}, organisation_id = ${organisationId}, gain = ${gain}, entered_on = null,
      place = default, replaced = ${replaced === null ? null : JSON.stringify(replaced)}::jsonb
    where county = ${entry.county} and id = ${entry.id}`)
}

/** Enters a voided entry again. It gets a new id, because a locked year may have counted the old one as voided. */
export async function restoreLedgerEntry(ctx: Context, entry: StoredEntry): Promise<void> {
  const { county, memberId, organisationId, on, kind, gain, otherId, paper, caseId, replaced, enteredOn, recordedAt } = entry
  await ctx.query(sql`
    insert into members.change (county, member_id, organisation_id, on_day, kind, gain, other_id, paper, case_id, replaced, entered_on, recorded_at)
    values (${county}, ${memberId}, ${organisationId}, ${on}, ${kind}, ${gain}, ${otherId}, ${paper}, ${caseId},
      ${replaced === null ? null : JSON.stringify(replaced)}::jsonb, ${enteredOn}, ${recordedAt})`)
}

/** Appends a ledger row. Does not update the member's record. */
export async function recordMemberChange(ctx: Context, change: MemberLedgerEntry): Promise<void> {
  const {
    county,
    memberId,
    organisationId,
    on,
    kind,
    gain,
    otherId = null,
    paper = '',
    caseId = null,
    replaced = {},
    enteredOn = null,
  } = change
  await ctx.query(sql`
    insert into members.change (county, member_id, organisation_id, on_day, kind, gain, other_id, paper, case_id, replaced, entered_on)
    values (${county}, ${memberId}, ${organisationId}, ${on}, ${kind}, ${gain}, ${otherId}, ${paper}, ${caseId},
      ${JSON.stringify(replaced)}::jsonb, ${enteredOn})`)
}

/** Records the end of a pre-admission stage, so that yearly statistics can use the stage at the end of each year. */
export async function recordStageEnd(
  ctx: Context,
  { county, memberId, on }: Pick<MemberLedgerEntry, 'county' | 'memberId' | 'on'>,
  previous: string | undefined,
  next: string,
): Promise<void> {
  if (previous === next || !['APPLICANT', 'ACTIVIST', 'DEVELOPMENT_TARGET'].includes(previous ?? '')) return
  const left = JSON.stringify([{ stage: previous, until: on }])
  await ctx.query(
    sql`update members.member set earlier_stages = earlier_stages || ${left}::jsonb where county = ${county} and id = ${memberId}`,
  )
}

/** Drops the end of a pre-admission stage that `recordStageEnd` stored last. */
export const undoStageEnd = (
  ctx: Context,
  { county, memberId }: Pick<MemberLedgerEntry, 'county' | 'memberId'>,
  stage: string,
): Promise<unknown> =>
  ctx.query(sql`
    update members.member set earlier_stages = earlier_stages - -1
    where county = ${county} and id = ${memberId} and earlier_stages -> -1 ->> 'stage' = ${stage}`)

/** Stores a day that was entered for an entry but is impossible, so that data quality reports it. */
export const recordImpossibleDay = (ctx: Context, { county, id }: StoredEntry, day: string): Promise<unknown> =>
  ctx.query(sql`update members.change set entered_on = ${day} where county = ${county} and id = ${id}`)
