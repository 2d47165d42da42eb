/** Gives the secretary a task when a waiting period has ended and a decision is possible. Membership status never changes automatically. */
import { listLost } from '#modules/directory/members'
import { sql, type TasksOf } from '#platform'
import { dayOf, removalFrom, suspensionFrom } from '#rules'
import { openAbout } from './about.ts'

export const timesThatAreUp: TasksOf = async (ctx) => {
  const { post } = ctx.caller
  if (post?.role !== 'BRANCH_SECRETARY') return []
  const { county, id } = post.node
  const lost = await listLost(ctx, post.node, sql`not exists (select ${openAbout(county, ['standing'], sql`m.id`)})`)
  return lost.flatMap(({ memberId, name, lostContactSince, suspendedOn }) => {
    const { day, sentence } = suspendedOn === null ? suspensionFrom(lostContactSince ?? '', county) : removalFrom(suspendedOn, county)
    if (dayOf(ctx.now) < day) return []
    const [what, zh, en] = suspendedOn === null ? ['SUSPENDED_LOST', '停止党籍', 'suspension'] : ['REMOVED_LOST', '除名', 'removal']
    const filled = new URLSearchParams({ kind: 'standing', new: 'yes', 'say.member': `${memberId} ${name}`, 'say.what': what })
    return {
      key: `standing ${id} ${memberId}`,
      kind: 'standing.decide',
      title: { zh: `${name}仍然联系不上，可以研究${zh}`, en: `${name} is still out of contact: ${en} can be decided` },
      note: sentence,
      act: { zh: '去办理', en: 'Write it down' },
      href: `/console/standing?${filled}`,
      postId: post.id,
      since: day,
      due: null,
    }
  })
}
