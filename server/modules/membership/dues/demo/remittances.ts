/** Demo history: passes the collected dues up to the province, and lets the committees spend part of their share. */
import { randomUUID } from 'node:crypto'
import { demoId, demoStaffName, seatsOf } from '#modules/directory/organisations'
import { type Context, insert, type Node, sql, type TableInput } from '#platform'
import { dayOf } from '#rules'
import { centralDepartmentName, collectsDues, findSuperior } from '../clerks.ts'

export interface DemoLedger {
  node: Node
  /** Account ids. */
  clerks: string[]
  /** The person who wrote the entries. */
  accountId: string
  byName: string
}

/** A ledger with its income in 分, by month. */
type Income = DemoLedger & { months: Map<string, number> }

const expenses = [
  { use: 'HARDSHIP', note: '走访慰问生活困难党员' },
  { use: 'TRAINING', note: '党员集中培训' },
  { use: 'MATERIAL', note: '订购党员学习资料' },
]

/** Finds the clerks. Where no officer has an account, the 组织委员 or an invented clerk wrote the entries. */
export async function getDemoLedger(ctx: Context, node: Node): Promise<DemoLedger> {
  const officers = await ctx.query(sql<{ id: string; name: string }>`
    select a.id, a.name from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = ${node.id} and p.role in ('RECORDER', 'BRANCH_SECRETARY', 'COMMITTEE_ADMIN', 'ORG_DEPARTMENT') order by p.role desc, p.granted_at limit 2`)
  const clerk = officers[0] ?? (await seatsOf(ctx, [node.id])).find(({ role }) => role === '组织委员')
  return {
    node,
    clerks: officers.map(({ id }) => id),
    accountId: officers[0]?.id ?? demoId('officer', node.id),
    byName: clerk?.name ?? demoStaffName(node.id),
  }
}

const entryOf = ({ node, accountId, byName }: DemoLedger, onDay: string, fen: number, other?: Node) => ({
  id: randomUUID(),
  county: node.county,
  organisationId: node.id,
  path: node.path,
  organisationName: node.name,
  otherId: other?.id,
  otherPath: other?.path,
  name: other?.name ?? '',
  onDay,
  fen,
  note: '',
  accountId,
  byName,
  contentHash: Buffer.alloc(0),
})

/** Builds a ledger's monthly remittances with their receipts, and adds them to the superior's income. */
function remit(from: Income, to: Income | undefined): (TableInput<'dues.entry'> & { onDay: string })[] {
  const share = collectsDues(from.node) ? 1 : to === undefined ? 0.05 : 0.6
  return [...from.months].flatMap(([month, income], n) => {
    const [day, fen] = [`${month}-28`, Math.round(income * share)]
    const sent = { ...entryOf(from, day, fen, to?.node), kind: 'REMITTED', name: to?.node.name ?? centralDepartmentName }
    const spent = Math.floor((income - fen) / 5000) * 5000
    to?.months.set(month, (to.months.get(month) ?? 0) + fen)
    return [
      sent,
      ...(to ? [{ ...entryOf(to, day, fen, from.node), kind: 'RECEIVED', aboutId: sent.id }] : []),
      ...(spent > 0 && n % 2 === 1 ? [{ ...entryOf(from, day, spent), kind: 'USED', ...expenses[n % expenses.length] }] : []),
    ]
  })
}

/** Remits all months before the current one, from the deepest level upwards. @returns the committees' ledgers */
export async function remitUpwards(ctx: Context, branches: readonly DemoLedger[]): Promise<DemoLedger[]> {
  const ledgers = new Map(branches.map((ledger): [string, Income] => [ledger.node.id, { ...ledger, months: new Map() }]))
  const sums = await ctx.query(sql<{ id: string; month: string; fen: number }>`
    select organisation_id as id, to_char(on_day, 'YYYY-MM') as month, sum(fen) as fen from dues.entry
    where on_day < ${`${dayOf(ctx.now).slice(0, 7)}-01`} group by 1, 2 order by 2`)
  for (const { id, month, fen } of sums) ledgers.get(id)?.months.set(month, fen)
  const superiors = new Map<string | null, string>()
  // The loop also visits the committees that it adds.
  for (const { node } of ledgers.values()) {
    const superior = superiors.has(node.parentId) ? undefined : await findSuperior(ctx, node)
    if (superior === undefined) continue
    superiors.set(node.parentId, superior.id)
    if (!ledgers.has(superior.id)) ledgers.set(superior.id, { ...(await getDemoLedger(ctx, superior)), months: new Map() })
  }
  const all = [...ledgers.values()].toSorted((a, b) => b.node.path.length - a.node.path.length)
  const entries = all.flatMap((ledger) => remit(ledger, ledgers.get(superiors.get(ledger.node.parentId) ?? '')))
  await ctx.query(
    insert(
      'dues.entry',
      entries.toSorted((a, b) => a.onDay.localeCompare(b.onDay)),
    ),
  )
  return all.filter(({ node }) => !collectsDues(node))
}
