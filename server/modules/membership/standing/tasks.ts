/** Gives the secretary a task when a waiting period has ended and a decision is possible. Membership status never changes automatically. */
import { listOutOfContactMembers } from '#modules/directory/members'
import { findGoLiveDay } from '#modules/directory/organisations'
import { sql, type TaskSource } from '#platform'
import { dayOf, earliestRemovalDay, earliestSuspensionDay } from '#rules'
import { openCasesAbout } from './checks.ts'

export const listDecisionTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post?.role !== 'BRANCH_SECRETARY') return []
  const { county, id } = post.node
  const lost = await listOutOfContactMembers(ctx, post.node, sql`not exists (select ${openCasesAbout(county, ['standing'], sql`m.id`)})`)
  const goLiveDay = lost.length === 0 ? '' : ((await findGoLiveDay(ctx)) ?? '')
  return lost.flatMap(({ memberId, name, lostContactSince, suspendedOn }) => {
    const { day, sentence } =
      suspendedOn === null ? earliestSuspensionDay(lostContactSince ?? '', county) : earliestRemovalDay(suspendedOn, county)
    const since = day > goLiveDay ? day : goLiveDay
    if (dayOf(ctx.now) < since) return []
    const [what, zh, en] = suspendedOn === null ? ['SUSPENDED_LOST', '停止党籍', 'suspension'] : ['REMOVED_LOST', '除名', 'removal']
    const filled = new URLSearchParams({ kind: 'standing', new: 'yes', 'say.member': `${memberId} ${name}`, 'say.what': what })
    return {
      key: `standing ${id} ${memberId}`,
      kind: 'standing.decide',
      title: { zh: `${name}仍处于失联状态，可研究${zh}`, en: `${name} is still out of contact: consider ${en}` },
      note: sentence,
      act: { zh: '去办理', en: 'Handle' },
      href: `/console/standing?${filled}`,
      postId: post.id,
      since,
      due: null,
    }
  })
}
