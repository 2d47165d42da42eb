/** A merged branch's ledger goes to its successor. Voiding a change of the tree gives it back, or is refused while money is misplaced. */
import {
  type Consequence,
  type Context,
  type NodeChange,
  nodeReference,
  type RawBuilder,
  type Reference,
  Scope,
  sql,
  type UndoPreview,
} from '#platform'
import { isReversed } from './entries.ts'

const idsOf = (rows: readonly Consequence[]): unknown[] => rows.map(({ record }) => record['id'])

const isStanding = sql<boolean>`e.reverses is null and not ${isReversed('e')}`

/** The successor may have remitted or spent the money that it must give back, or collected more from the members who return. */
async function previewReturn(ctx: Context, { from, into, on }: NodeChange, rows: readonly Consequence[]): Promise<Partial<UndoPreview>> {
  const { isOverdrawn } = await ctx.get(sql<{ isOverdrawn: boolean | null }>`
    select least(sum(amount), sum(amount) filter (where kind not in ('ALLOTTED', 'USED'))) < 0 as is_overdrawn
    from dues.entry, lateral (select case when kind in ('REMITTED', 'USED') then -fen else fen end as amount) signed
    where organisation_id = ${into.id} and coalesce(reverses, id) <> all(${idsOf(rows)}::uuid[])`)
  const blocker = {
    zh: `${into.name}此后已上缴或使用${from.name}的党费。请党费管理员先冲销该笔上缴或支出，办完本项后分别补记。`,
    en: `${into.name} has remitted or spent dues of ${from.name}. Have the clerk reverse that entry, and enter it for each branch afterwards.`,
  }
  const payers = await ctx.query(sql<{ name: string }>`
    select distinct e.name from dues.entry e where organisation_id = ${into.id} and id <> all(${idsOf(rows)}::uuid[]) and on_day >= ${on} and ${isStanding}
      and exists (select from members.change c
        where (c.county, c.member_id, c.organisation_id, c.other_id) = (e.county, e.member_id, e.organisation_id, ${from.id}::uuid) and c.on_day >= ${on})
    order by 1`)
  const names = payers.map(({ name }) => name)
  const effect = {
    zh: `${into.name}已收取${names.join('、')}的党费：请该支部冲销并移交款项，由原支部补记。`,
    en: `${into.name} has collected dues from ${names.join(', ')}. It must reverse them and hand over the money, which their own branch then records.`,
  }
  return { effects: names.length === 0 ? [] : [effect], blockers: rows.length > 0 && isOverdrawn === true ? [blocker] : [] }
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

/** Money must not stay with, or come from, a superior that the organisation never had. */
async function findWrongRemittance(ctx: Context, { from, into, on, details }: NodeChange): Promise<Partial<UndoPreview>> {
  const isWrongSuperior = (path: RawBuilder<unknown>) =>
    sql`starts_with(${into.path}, ${path}) and not starts_with(${String(details['formerParentPath'])}, ${path})`
  const [own, other, moved] = [sql`e.path`, sql`e.other_path`, new Scope(from.path)]
  const entry = await ctx.find(sql<Record<'sender' | 'recipient', string>>`
    select e.organisation_name as sender, e.name as recipient from dues.entry e
    where e.kind in ('REMITTED', 'USED') and e.on_day >= ${on} and ${isStanding}
      and ((${moved.covers(own)} and ${isWrongSuperior(other)}) or (e.other_id = ${from.id} and ${isWrongSuperior(own)})) limit 1`)
  if (entry === undefined) return {}
  const blocker = {
    zh: `${entry.sender}此后已向${entry.recipient}转交党费。请双方先冲销并退回款项，办完本项后重新办理。`,
    en: `${entry.sender} has since sent dues to ${entry.recipient}. Both must reverse that entry and return the money first.`,
  }
  return { blockers: [blocker] }
}

/** A reversal belongs in the ledger of the entry that it reverses. */
const returnReversals = (ctx: Context, { from, into }: NodeChange, rows: readonly Consequence[]): Promise<unknown> =>
  ctx.query(sql`
    update dues.entry set organisation_id = ${from.id}, path = ${from.path} where organisation_id = ${into.id} and reverses = any(${idsOf(rows)}::uuid[])`)

export const ledgerReference: Reference = nodeReference(
  { on: ['merged'], policy: 'follow', path: 'path', undo: { policy: 'restore', preview: previewReturn, run: returnReversals } },
  { on: ['moved'], policy: 'history', undo: { policy: 'keep', preview: findWrongRemittance } },
  { on: ['split'], policy: 'history', undo: { policy: 'keep', preview: findEntriesOfNewBranch } },
)
