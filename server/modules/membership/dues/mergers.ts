/** A merged branch's ledger goes to its successor, and comes back if the merger is voided. */
import { type Consequence, type Context, type NodeChange, nodeReference, type Reference, sql, type UndoPreview } from '#platform'

const idsOf = (rows: readonly Consequence[]): unknown[] => rows.map(({ record }) => record['id'])

const isStanding = sql<boolean>`e.reverses is null and not exists (select from dues.entry r where r.reverses = e.id)`

/** The successor may have remitted or spent the money that it must give back. */
async function findSpending(ctx: Context, { from, into }: NodeChange, rows: readonly Consequence[]): Promise<Partial<UndoPreview>> {
  const { isOverdrawn } = await ctx.get(sql<{ isOverdrawn: boolean | null }>`
    select least(sum(amount), sum(amount) filter (where kind not in ('ALLOTTED', 'USED'))) < 0 as is_overdrawn
    from dues.entry, lateral (select case when kind in ('REMITTED', 'USED') then -fen else fen end as amount) signed
    where organisation_id = ${into.id} and coalesce(reverses, id) <> all(${idsOf(rows)}::uuid[])`)
  const blocker = {
    zh: `${into.name}此后已上缴或使用${from.name}的党费。请党费管理员先冲销该笔上缴或支出，办完本项后分别补记。`,
    en: `${into.name} has remitted or spent dues of ${from.name}. Have the clerk reverse that entry, and enter it for each branch afterwards.`,
  }
  return { blockers: rows.length > 0 && isOverdrawn === true ? [blocker] : [] }
}

/** Money must not stay with a branch that counts as never founded. */
async function findEntriesOfNewBranch(ctx: Context, { into: { id, name } }: NodeChange): Promise<Partial<UndoPreview>> {
  const entry = await ctx.find(sql`select from dues.entry e where organisation_id = ${id} and ${isStanding} limit 1`)
  const blocker = {
    zh: `${name}已有党费账目。请先冲销，办完本项后由原支部补记；或改为办理合并。`,
    en: `${name} has dues entries. Reverse them first and enter them in the former branch afterwards, or merge the two instead.`,
  }
  return { blockers: entry === undefined ? [] : [blocker] }
}

/** A reversal belongs in the ledger of the entry that it reverses. */
const returnReversals = (ctx: Context, { from, into }: NodeChange, rows: readonly Consequence[]): Promise<unknown> =>
  ctx.query(sql`
    update dues.entry set organisation_id = ${from.id}, path = ${from.path} where organisation_id = ${into.id} and reverses = any(${idsOf(rows)}::uuid[])`)

export const ledgerReference: Reference = nodeReference(
  { on: ['merged'], policy: 'follow', path: 'path', undo: { policy: 'restore', preview: findSpending, run: returnReversals } },
  { on: ['split'], policy: 'history', undo: { policy: 'keep', preview: findEntriesOfNewBranch } },
)
