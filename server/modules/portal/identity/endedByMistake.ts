/** Offers a post back when the change that ended it is voided. It is granted like any other, with the usual approval. */
import { holds, type Role, roles } from '#contract/roles'
import { findPlaces } from '#modules/directory/agencies'
import { consequenceHook, selectOfferedConsequences, sql, type TaskSource } from '#platform'

const kind = 'platform.post'

export const endedPostsHook = consequenceHook.implement(kind, {
  describe: (count) => ({
    zh: `因此终止的${count}个工作岗位须重新授予，安全管理员将收到待办事项。`,
    en: `Roles that it ended (${count}) must be granted again. The security administrator gets a task.`,
  }),
})

/** The task ends when the holder has that role again. */
export const listRegrantTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'grant:post')) return []
  const offers = await ctx.query(sql<{ id: string; name: string; role: Role; nodeId: string; since: string }>`
    select p.id, a.name, p.role, p.node_id, c.undone_on as since
    from ${selectOfferedConsequences(kind)} c join platform.post p on p.id = (c.record ->> 'id')::uuid join platform.account a on a.id = p.account_id
    where a.closed_at is null and not a.is_deceased and not exists (
      select from platform.post o where (o.account_id, o.role, o.node_id) = (p.account_id, p.role, p.node_id)
        and coalesce(o.until_day >= c.undone_on, true))`)
  const places =
    offers.length === 0
      ? []
      : await findPlaces(
          ctx,
          offers.map(({ nodeId }) => nodeId),
        )
  return offers.flatMap(({ id, name, role, nodeId, since }) => {
    const place = places.find((each) => each.id === nodeId)
    if (place === undefined || place.ended || !ctx.scope.contains(place.path)) return []
    return {
      key: `identity regrant ${id}`,
      kind: 'identity.regrant',
      title: {
        zh: `恢复${name}在${place.name}的${roles[role].zh}岗位`,
        en: `Restore ${name} as ${roles[role].en.toLowerCase()} at ${place.name}`,
      },
      note: {
        zh: '该岗位因一项已撤销的变动而终止。请核实后重新授予。',
        en: 'A change that has been voided ended this role. Check, and grant it again.',
      },
      act: { zh: '去授予', en: 'Grant' },
      href: `/console/posts?${new URLSearchParams({ at: nodeId, new: 'yes', role, holder: `${id} ${name}` })}`,
      postId: post.id,
      since,
      due: null,
    }
  })
}
