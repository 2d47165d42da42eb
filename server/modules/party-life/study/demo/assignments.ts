/** Demo history: two learning paths of the province, and a required course of 金水河镇 that most of 隔界村 has completed. */
import { rosterOf } from '#modules/directory/members'
import { demoId, findNode } from '#modules/directory/organisations'
import { type Context, insert, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { demoCourses } from './courses.ts'

const province = demoId('committee', '530000000000')
const packIdOf = (n: number): string => demoId('pack', demoCourses[n]?.title ?? '')

export async function addAssignments(ctx: Context): Promise<void> {
  const today = dayOf(ctx.now)
  const assignments = [
    { organisationId: province, title: '新任书记入门', audience: 'NEW_SECRETARIES', packIds: [5, 0, 1, 6].map(packIdOf), dueOn: null },
    { organisationId: province, title: '流动党员行前学习', audience: 'FLOATING_MEMBERS', packIds: [3, 2].map(packIdOf), dueOn: null },
    {
      organisationId: demoId('committee', '532530102000'),
      title: '党员冬训必修课',
      audience: 'ALL_MEMBERS',
      packIds: [0, 2].map(packIdOf),
      dueOn: addDays(today, 45),
    },
  ]
  const createdAt = `${addDays(today, -10)}T09:00:00+08:00`
  await ctx.query(
    insert(
      'study.assignment',
      assignments.map((each) => ({ ...each, id: demoId('assignment', each.title), isEnded: false, createdAt })),
    ),
  )
  const branch = await findNode(ctx, demoId('branch', '隔界村'))
  if (branch === undefined) return
  const members = await rosterOf(ctx, branch)
  const completions = members.flatMap(({ memberId, name }, n) =>
    (name === '盘文亮' || n % 4 === 0 ? [2] : [0, 2]).map((course) => {
      const { title, minutes } = demoCourses[course] ?? {}
      return { memberId, packId: packIdOf(course), title, minutes, completedOn: addDays(today, -(n % 7)), isRequired: true }
    }),
  )
  await ctx.query(sql`${insert('study.completion', completions)} on conflict do nothing`)
  await ctx.query(sql`
    insert into study.progress select member_id, pack_id, array(select (part ->> 'id')::uuid from jsonb_array_elements(p.parts) part)
    from study.completion join study.pack p on p.id = pack_id on conflict do nothing`)
}
