/**
 * Gives a duplicate member record's attendance to the record that stays. The two change places on a roster, so the minutes keep their
 * names and numbers, and doing it again undoes it.
 */
import { randomUUID } from 'node:crypto'
import { type Context, insert, type MergeRule, type PersonMerge, type RawBuilder, recordConsequence, sql } from '#platform'
import { getDigestPurpose, isAltered } from './digest.ts'
import { confirmedStates, type StoredGathering } from './read.ts'

type Row = Pick<StoredGathering, 'county' | 'id' | 'state' | 'organisationId'> & { path: string }

const consequenceKind = 'meetings.attendance.member_id'

const selectGatherings = (condition: RawBuilder<unknown>) => sql<Row>`
  select g.county, g.id, g.state, g.organisation_id, g.path from meetings.gathering g where ${condition} order by g.id`

/** SQL: only the duplicate attended `g`, is on its roster or has asked for leave, or is to chair it. */
const isGained = ({ county, keptId, duplicateId }: PersonMerge) => sql`
  g.county = ${county} and g.state <> 'CANCELLED' and (g.id in (
    select d.gathering_id from meetings.attendance d
    left join meetings.attendance k on (k.county, k.gathering_id, k.member_id) = (d.county, d.gathering_id, ${keptId}::uuid)
    where d.county = ${county} and d.member_id = ${duplicateId}
      and ((k.member_id is null and d.state <> 'EXPECTED') or (d.state, k.state) = ('LEAVE', 'EXPECTED')
        or (starts_with(d.state, 'PRESENT') and not starts_with(k.state, 'PRESENT'))))
    or (g.host_id = ${duplicateId} and g.state <> all(${confirmedStates}::text[])
      and g.organisation_id = (select organisation_id from members.member where county = ${county} and id = ${keptId})))`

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
  if (!confirmedStates.includes(state)) {
    ctx.emit({ type: 'meetings.roster.kept', county, nodeId: organisationId, path, subjectId: id, data: { gatheringId: id } })
    return
  }
  const change = isUndo
    ? { field: `record:${duplicateId}`, old: 'MERGED', new: 'SEPARATE', reason: '撤销党员信息合并' }
    : { field: `record:${keptId}`, old: 'SEPARATE', new: 'MERGED', reason: '合并重复的党员信息' }
  const by = { accountId: ctx.account.id, byName: ctx.account.name }
  await ctx.query(insert('meetings.amendment', { county, id: randomUUID(), gatheringId: id, ...by, ...change }))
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
    const { length } = await ctx.query(selectGatherings(isGained(merge)))
    const effect = {
      zh: `并入${length}次会议的考勤，同一次会议只计一次；已确认会议的人数不变。`,
      en: `Attendance at meetings (${length}) is added, once for each. Confirmed minutes keep their numbers.`,
    }
    return length === 0 ? [] : [effect]
  },
  async run(ctx, merge) {
    for (const gathering of await ctx.query(sql<Row>`${selectGatherings(isGained(merge))} for update`)) {
      await swapMembers(ctx, gathering, merge, false)
      await recordConsequence(ctx, { causeId: merge.id, kind: consequenceKind, record: { id: gathering.id } })
    }
  },
  async undo(ctx, merge) {
    const wasSwapped = sql`g.county = ${merge.county} and g.id in (
      select (record ->> 'id')::uuid from platform.consequence where cause_id = ${merge.id} and kind = ${consequenceKind})`
    for (const gathering of await ctx.query(sql<Row>`${selectGatherings(wasSwapped)} for update`))
      await swapMembers(ctx, gathering, merge, true)
  },
}
