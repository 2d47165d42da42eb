/** Takes departed members out of the expert register and of appraisals that are still to come. */
import { isOnRoster } from '#modules/directory/members'
import {
  consequenceHook,
  type Context,
  defineUndoableUpdate,
  type Node,
  recordConsequence,
  Scope,
  sql,
  type PersonReference,
  personReference,
} from '#platform'

/** Maps member IDs to names, for the members in the scope who are still on a roster. */
export async function findCurrentMemberNames(ctx: Context, ids: readonly string[], scope: Scope = ctx.scope): Promise<Map<string, string>> {
  const rows = await ctx.query(sql<{ id: string; name: string }>`
    select m.id, m.name from members.member m where m.id = any(${ids}::uuid[]) and ${isOnRoster} and ${scope.covers(sql`m.path`)}`)
  return new Map(rows.map(({ id, name }) => [id, name]))
}

/** The rows `c` that can still be removed from their appraisal `a`. */
const pendingRows = [
  [sql`assessments.secretary`, sql`a.state = 'BEFORE'`],
  [sql`assessments.voter`, sql`(a.state = 'BEFORE' or (a.state = 'DURING' and c.box_id is null))`],
]

/** Removes the members of an organisation that has moved away from the appraising office. */
export async function removeMovedMembers(ctx: Context, moved: Node): Promise<void> {
  for (const [table, isPending] of pendingRows)
    await ctx.query(sql`
      delete from ${table} c using assessments.appraisal a, members.member m, organisations.organisation o
      where a.county = c.county and a.assessment_id = c.assessment_id and ${isPending} and m.id = c.member_id and o.id = m.organisation_id
        and ${new Scope(moved.path).covers(sql`o.path`)} and not starts_with(o.path, c.path)`)
}

const endedExperts = defineUndoableUpdate({
  table: 'registers.entry',
  key: ['county', 'id', 'version'],
  columns: ['until_on'],
  isRestorable: sql`t.latest`,
  describe: () => ({ zh: '恢复其在专家库中的登记。', en: 'Their entry in the register of experts is restored.' }),
})

const removedKind = 'assessments.secretary'

export const departureHooks = [
  endedExperts.hook,
  consequenceHook.implement(removedKind, {
    describe: () => ({
      zh: '已从述职评议名单中移除，不能自动恢复，请联系考核单位重新列入。',
      en: 'They were taken off the list of an appraisal. Ask its office to add them again.',
    }),
  }),
]

/** A secretary who has reported at the meeting stays on record, and so does a voter who has taken a ballot. */
export const appraisedMemberReference: PersonReference = personReference({
  on: 'left',
  policy: 'end',
  run: async (ctx, { rows: departures }) => {
    const ownRoster = sql`select from members.member m where m.id = d.member_id and ${isOnRoster}`
    await endedExperts.run(ctx, {
      causeId: sql`d.member_id`,
      set: sql`until_on = platform.today() - 1`,
      from: sql`${departures} d`,
      where: sql`t.register = 'experts' and t.latest and not t.gone and t.answers #>> '{member,memberId}' = d.member_id::text
        and coalesce(t.until_on >= platform.today(), true) and not exists (${ownRoster})`,
    })
    for (const [table, isPending] of pendingRows) {
      const removed = await ctx.query(sql<{ causeId: string }>`
        delete from ${table} c using ${departures} d, organisations.organisation o, assessments.appraisal a
        where c.member_id = d.member_id and o.id = d.organisation_id and a.county = c.county and a.assessment_id = c.assessment_id and ${isPending}
          and not exists (${ownRoster} and (starts_with(m.path, c.path) or not starts_with(o.path, c.path)))
        returning c.member_id as cause_id`)
      for (const { causeId } of removed) await recordConsequence(ctx, { causeId, kind: removedKind })
    }
  },
})
