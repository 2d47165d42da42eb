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
        ? { zh: '请把介绍信交到接收的党组织', en: 'Take your letter to the organisation that receives you' }
        : { zh: `请到${branch}报到`, en: `Report to ${branch}` },
    note:
      branch === null
        ? {
            zh: '先到党委领盖了章的介绍信；交到以后，请对方寄回回执。',
            en: 'Fetch the sealed letter from your committee; ask the receiver to send back the receipt.',
          }
        : {
            zh: '带上身份证，找支部书记。报到以前，您仍是原支部的党员。',
            en: 'See its secretary, with your identity card. Until then you belong to your old branch.',
          },
    act: { zh: '看介绍信', en: 'See the letter' },
    href: `/cases/${id}`,
    postId: null,
    since: null,
    due: addDays(lookOn, -1),
  }))
}
