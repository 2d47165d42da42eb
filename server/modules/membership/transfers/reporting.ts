/**
 * The member's task to report to the receiving organisation with the letter. It stays on their Today page (今天) until arrival is recorded.
 */
import { nameOf } from '#modules/directory/organisations'
import { type Context, sql, type Task } from '#platform'
import { addDays } from '#rules'

export async function reportingTasks(ctx: Context): Promise<Task[]> {
  const rows = await ctx.query(sql<{ id: string; branch: string | null; lookOn: string }>`
    select t.id, ${nameOf(sql`t.branch_id`)} as branch, t.look_on
    from transfers.transfer t join cases.case k on k.county = t.county and k.id = t.id
    where t.is_open and t.member_id = ${ctx.account.subjectId} and t.look_on > platform.today() and k.state in ('ACCEPTED', 'AWAY')`)
  return rows.map(({ id, branch, lookOn }) => ({
    key: `transfers ${id}`,
    kind: 'transfers.report',
    title:
      branch === null
        ? { zh: '请将介绍信交至接收党组织', en: 'Submit your letter to the receiving organisation' }
        : { zh: `请到${branch}报到`, en: `Report to ${branch}` },
    note:
      branch === null
        ? {
            zh: '请先到党委领取已盖章的介绍信，送达后请接收方寄回回执。',
            en: 'Collect the stamped letter from your committee and ask the recipient to return the receipt.',
          }
        : {
            zh: '请携带身份证向支部书记报到。报到前，组织关系仍在原支部。',
            en: 'Report to the secretary with your identity card. Until then you remain in your current branch.',
          },
    act: { zh: '查看介绍信', en: 'View letter' },
    href: `/cases/${id}`,
    postId: null,
    since: null,
    due: addDays(lookOn, -1),
  }))
}
