/** Shows an office's staff a task on the Today page (今天) when stock is below its minimum. */
import { holds } from '#contract/roles'
import { sql, type TaskSource } from '#platform'

const maxListedItems = 5

export const listLowStockTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'handle:case')) return []
  const lowStock = await ctx.query(sql<{ name: string; left: string }>`
    select name, concat(answers ->> 'amount', answers ->> 'unit') as left from registers.entry
    where county = ${post.node.county} and organisation_id = ${post.node.id} and register = 'stock' and latest and not gone
      and coalesce(until_on >= platform.today(), true) and answers -> 'amount' < answers -> 'least' order by name limit ${maxListedItems}`)
  if (lowStock.length === 0) return []
  return [
    {
      key: `stock ${post.node.id}`,
      kind: 'stations.stock',
      title: { zh: '物资库存不足', en: 'Low stock' },
      note: {
        zh: lowStock.map(({ name, left }) => `${name}剩余${left}`).join('，'),
        en: lowStock.map(({ name, left }) => `${name}: ${left} left`).join(', '),
      },
      act: { zh: '登记库存', en: 'Update stock' },
      href: '/console/registers?register=stock',
      postId: post.id,
      since: null,
      due: null,
    },
  ]
}
