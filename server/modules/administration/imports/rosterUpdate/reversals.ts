/** Deselects the changes that would reverse a recent one, because the file may be older than the records. */
import { rosterActions, type RosterChangeKind } from '#contract/administration/rosterUpdates'
import type { Words } from '#contract/vocabulary'
import { type Context, type Node, sql } from '#platform'
import { addMonths, dayOf } from '#rules'
import type { Change } from './comparison.ts'
import type { Finding } from './findings.ts'

const recentMonths = 12
const recentSince = (ctx: Context) => addMonths(dayOf(ctx.now), -recentMonths)

const corrected = { zh: '更正信息', en: 'had their record corrected' }
const restored = { zh: '恢复党籍', en: 'was restored' }

/** By kind of change, the kinds of ledger entry that it may reverse. */
const reversedEntries: Partial<Record<RosterChangeKind, Record<string, Words>>> = {
  IDENTITY: { CORRECTED: corrected },
  FULL: { CORRECTED: corrected },
  NEWCOMER: { CORRECTED_OUT: corrected, SUSPENDED: { zh: rosterActions.words.SUSPENDED.zh, en: 'was suspended' } },
  MOVE: { MOVED_IN: { zh: '从该支部转出', en: 'left that branch' } },
  DEPARTURE: { CORRECTED_IN: corrected, RESTORED: restored },
  ABSENT: {
    MOVED_IN: { zh: rosterActions.words.MOVED_IN.zh, en: 'arrived' },
    ADMITTED: { zh: '入党', en: 'was admitted' },
    RESTORED: restored,
  },
}

function markReversal(change: Change, day: string, event: Words): void {
  change.selected = false
  change.isReversal = true
  change.notes.push({
    zh: `此人已于${day}${event.zh}，请核对名册是否过时`,
    en: `The member ${event.en} on ${day}. The file may be out of date`,
  })
}

/** Checks the changes of stored members against the ledger. A move back to an earlier branch counts at any age. */
export async function deselectLedgerReversals(ctx: Context, changes: readonly Change[]): Promise<void> {
  const entries = await ctx.query(sql<{ id: string; kind: string; otherId: string | null; onDay: string; isRecent: boolean }>`
    select m.id, c.kind, c.other_id, c.on_day, c.recorded_at >= ${recentSince(ctx)}::date as is_recent
    from members.member m join members.change c on c.county = m.county and c.member_id = m.id
    where m.id = any(${changes.flatMap(({ memberId }) => memberId ?? [])}::uuid[]) order by c.place desc`)
  const byMember = Map.groupBy(entries, ({ id }) => id)
  for (const change of changes) {
    const events = reversedEntries[change.kind] ?? {}
    const entry = byMember
      .get(change.memberId ?? '')
      ?.find(({ kind, otherId, isRecent }) => kind in events && (change.kind === 'MOVE' ? otherId === change.targetId : isRecent))
    const event = entry && events[entry.kind]
    if (entry && event) markReversal(change, entry.onDay, event)
  }
}

/** Checks the newcomers. A leaver's number is erased, so they are recognised by name with birthday or month of joining. */
export async function deselectLeavers(ctx: Context, node: Node, findings: readonly Finding[]): Promise<void> {
  const leavers = await ctx.query(sql<{ name: string; bornOn: string; joinedOn: string | null; onDay: string }>`
    select name, born_on, joined_on, on_day from members.leavers(${node.path}, ${recentSince(ctx)}) order by on_day desc`)
  const byName = Map.groupBy(leavers, ({ name }) => name)
  for (const { unmatched, changes } of findings) {
    if (unmatched === undefined) continue
    const { row } = unmatched
    const leaver = byName
      .get(row.name)
      ?.find(({ bornOn, joinedOn }) => bornOn === (row.bornOn ?? row.derived.bornOn) || joinedOn?.slice(0, 7) === row.joinedOn?.slice(0, 7))
    if (leaver) for (const change of changes) markReversal(change, leaver.onDay, { zh: '转出', en: 'transferred out' })
  }
}

/** Checks new secretaries against the seats and posts that have ended at their organisation. */
export async function deselectFormerSecretaries(ctx: Context, changes: readonly Change[]): Promise<void> {
  const nodeIds = changes.flatMap(({ targetId }) => targetId ?? [])
  const ended = await ctx.query(sql<{ nodeId: string; memberId: string | null; lastDay: string }>`
    select node_id, member_id, last_day from (
      select p.node_id, a.subject_id as member_id, p.until_day as last_day from platform.post p join platform.account a on a.id = p.account_id
      where p.node_id = any(${nodeIds}::uuid[]) and p.role in ('BRANCH_SECRETARY', 'COMMITTEE_ADMIN')
      union all
      select t.organisation_id, s."memberId",
        least(s.until, (select min(n.start_on) - 1 from organisations.term n where n.organisation_id = t.organisation_id and n.seq > t.seq))
      from organisations.term t, jsonb_to_recordset(t.seats) s(role text, "memberId" uuid, until date)
      where t.organisation_id = any(${nodeIds}::uuid[]) and s.role = '书记') office
    where member_id is not null and last_day >= ${recentSince(ctx)} and last_day < platform.today() order by last_day`)
  for (const change of changes) {
    const office = ended.find(({ nodeId, memberId }) => nodeId === change.targetId && memberId === change.memberId)
    if (office) markReversal(change, office.lastDay, { zh: '离任', en: 'left office' })
  }
}
