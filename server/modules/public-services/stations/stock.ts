/** Shows an office's staff a task on the Today page (今天) when stock is below its minimum. */
import { holds } from '#contract/roles'
import { sql, type TasksOf } from '#platform'

const mostNamed = 5

export const shortStock: TasksOf = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'handle:case')) return []
  const short = await ctx.query(sql<{ name: string; left: string }>`
    select name, concat(answers ->> 'amount', answers ->> 'unit') as left from registers.entry
    where county = ${post.node.county} and organisation_id = ${post.node.id} and register = 'stock' and latest and not gone
      and coalesce(until_on >= platform.today(), true) and answers -> 'amount' < answers -> 'least' order by name limit ${mostNamed}`)
  if (short.length === 0) return []
  return [
    {
      key: `stock ${post.node.id}`,
      kind: 'stations.stock',
      title: { zh: '物资该补了', en: 'Stock is running short' },
      note: {
        zh: short.map(({ name, left }) => `${name}还有${left}`).join('，'),
        en: short.map(({ name, left }) => `${name}: ${left} left`).join(', '),
      },
      act: { zh: '去登记', en: 'Open the stock' },
      href: '/console/registers?register=stock',
      postId: post.id,
      since: null,
      due: null,
    },
  ]
}
