/**
 * Gives a duplicate member record's attendance to the record that stays. The two change places on a roster, so the minutes keep their
 * names and numbers, and doing it again undoes it.
 */
import { randomUUID } from 'node:crypto'
import { type Context, type MergeRule, type PersonMerge, type RawBuilder, recordConsequence, sql } from '#platform'
import { getDigestPurpose, isAltered } from './digest.ts'
import { insertAmendment } from './insertAmendment.ts'
import { confirmedStates, type StoredGathering } from './read.ts'

type Row = Pick<StoredGathering, 'county' | 'id' | 'state' | 'organisationId'> & { path: string }

const [swapKind, chairKind] = ['meetings.attendance.member_id', 'meetings.gathering.host_id']

const selectGatherings = (condition: RawBuilder<unknown>) => sql<Row>`
  select g.county, g.id, g.state, g.organisation_id, g.path from meetings.gathering g where ${condition} order by g.id`

/** SQL: only the duplicate attended `g`, is on its roster or has asked for leave. */
const isGained = ({ county, keptId, duplicateId }: PersonMerge) => sql`
  g.county = ${county} and g.state <> 'CANCELLED' and g.id in (
    select d.gathering_id from meetings.attendance d
    left join meetings.attendance k on (k.county, k.gathering_id, k.member_id) = (d.county, d.gathering_id, ${keptId}::uuid)
    where d.county = ${county} and d.member_id = ${duplicateId}
      and ((k.member_id is null and d.state <> 'EXPECTED') or (d.state, k.state) = ('LEAVE', 'EXPECTED')
        or (starts_with(d.state, 'PRESENT') and not starts_with(k.state, 'PRESENT'))))`

/** SQL: this member chairs `g`, which is neither confirmed nor cancelled. */
const isOpenAndChairedBy = (memberId: string) =>
  sql`g.host_id = ${memberId} and g.state <> 'CANCELLED' and g.state <> all(${confirmedStates}::text[])`

/** SQL: the duplicate chairs an open gathering `g` in the branch of the record that stays. */
const isChairGained = ({ county, keptId, duplicateId }: PersonMerge) => sql`
  g.county = ${county} and ${isOpenAndChairedBy(duplicateId)}
    and g.organisation_id = (select organisation_id from members.member where county = ${county} and id = ${keptId})`

/** SQL: the merge has recorded a consequence of this kind for `g`. */
const wasChanged = ({ county, id }: PersonMerge, kind: string) => sql`g.county = ${county} and g.id in (
  select (record ->> 'id')::uuid from platform.consequence where cause_id = ${id} and kind = ${kind})`

const lockGatherings = (ctx: Context, condition: RawBuilder<unknown>): Promise<Row[]> =>
  ctx.query(sql<Row>`${selectGatherings(condition)} for update`)

/** Makes phones that have cached the gathering reload it. */
function emitRosterChange(ctx: Context, { county, id, organisationId, path }: Row): void {
  ctx.emit({ type: 'meetings.roster.kept', county, nodeId: organisationId, path, subjectId: id, data: { gatheringId: id } })
}

/** Changes the chair of an unconfirmed gathering. The roster stays. */
async function setChair(ctx: Context, gathering: Row, memberId: string): Promise<void> {
  await ctx.query(sql`
    update meetings.gathering set host_id = ${memberId}, version = version + 1 where county = ${gathering.county} and id = ${gathering.id}`)
  emitRosterChange(ctx, gathering)
}

/** A confirmed record gets an amendment and a new digest, unless it was altered, which must stay visible. */
async function swapMembers(ctx: Context, gathering: Row, { keptId, duplicateId }: PersonMerge, isUndo: boolean): Promise<void> {
  const { county, id, state, organisationId, path } = gathering
  const wasAltered = await isAltered(ctx, gathering)
  const spareId = randomUUID()
  // The primary key is checked row by row, so the swap goes through a spare id.
  for (const [from, to] of [
    [keptId, spareId],
    [duplicateId, keptId],
    [spareId, duplicateId],
  ] as const) {
    await ctx.query(
      sql`update meetings.attendance set member_id = ${to} where county = ${county} and gathering_id = ${id} and member_id = ${from}`,
    )
    await ctx.query(sql`
      update meetings.gathering set host_id = case when host_id = ${from} then ${to} else host_id end,
        speeches = replace(speeches::text, ${from}, ${to})::jsonb where county = ${county} and id = ${id}`)
  }
  await ctx.query(sql`update meetings.gathering set version = version + 1 where county = ${county} and id = ${id}`)
  if (!confirmedStates.includes(state)) return emitRosterChange(ctx, gathering)
  const change = isUndo
    ? { field: `record:${duplicateId}`, old: 'MERGED', new: 'SEPARATE', reason: '撤销党员信息合并' }
    : { field: `record:${keptId}`, old: 'SEPARATE', new: 'MERGED', reason: '合并重复的党员信息' }
  await insertAmendment(ctx, gathering, change)
  ctx.happened('meetings.gathering.amended', { county, id: organisationId, path }, id, {
    data: { field: 'record', of: null },
    ...(!wasAltered && { by: { ...ctx.caller, purpose: await getDigestPurpose(ctx, gathering) } }),
  })
}

/** It runs in the request, before the voided registration takes the duplicate off the rosters of unconfirmed records. */
export const attendanceMergeRule: MergeRule = {
  policy: 'custom',
  phase: 'request',
  async describe(ctx, merge) {
    const count = async (condition: RawBuilder<unknown>) => (await ctx.query(selectGatherings(condition))).length
    const [attended, chaired] = [await count(isGained(merge)), await count(isChairGained(merge))]
    return [
      attended > 0 && {
        zh: `并入${attended}次会议的考勤，同一次会议只计一次；已确认会议的人数不变。`,
        en: `Attendance at meetings (${attended}) is added, once for each. Confirmed minutes keep their numbers.`,
      },
      chaired > 0 && {
        zh: `${chaired}次未确认会议的主持人改为保留的一条。`,
        en: `The record that stays becomes the chair of unconfirmed meetings (${chaired}).`,
      },
    ].filter((effect) => effect !== false)
  },
  async run(ctx, merge) {
    for (const gathering of await lockGatherings(ctx, isGained(merge))) {
      await swapMembers(ctx, gathering, merge, false)
      await recordConsequence(ctx, { causeId: merge.id, kind: swapKind, record: { id: gathering.id } })
    }
    // This comes second, because a swap makes the duplicate the chair where the record that stays was.
    for (const gathering of await lockGatherings(ctx, isChairGained(merge))) {
      await setChair(ctx, gathering, merge.keptId)
      await recordConsequence(ctx, { causeId: merge.id, kind: chairKind, record: { id: gathering.id } })
    }
  },
  async undo(ctx, merge) {
    for (const gathering of await lockGatherings(ctx, sql`${wasChanged(merge, chairKind)} and ${isOpenAndChairedBy(merge.keptId)}`))
      await setChair(ctx, gathering, merge.duplicateId)
    for (const gathering of await lockGatherings(ctx, wasChanged(merge, swapKind))) await swapMembers(ctx, gathering, merge, true)
  },
}
