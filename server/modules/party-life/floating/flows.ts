/** Counts floating members by origin and destination. Hides counts below five, and counts from which a hidden one could be derived. */
import type { z } from 'zod'
import type * as contract from '#contract/party-life/floating'
import { provinces } from '#contract/codes'
import { areaNames } from '#modules/directory/areas'
import { selectActiveSubtreeIds } from '#modules/directory/organisations'
import { type Context, chooseHiddenCells, mayShowCount, type Node, Scope, sql } from '#platform'
import { getProvince } from '#modules/directory/provisions'
import { guestHomeCounty, isOutsideGuest } from './outsideGuests.ts'
import { isAbsenceOver } from './rows.ts'

type Flow = z.output<typeof contract.Flow>

export async function listFlows(ctx: Context, node: Node, side: 'OUT' | 'IN'): Promise<z.output<typeof contract.listFlows.returns>> {
  const scope = new Scope(node.path)
  const inScope =
    side === 'OUT' ? scope.covers(sql`r.path`) : sql`(${scope.covers(sql`r.host_path`)} or ${scope.covers(sql`r.branch_path`)})`
  const guests = sql`union all select ${guestHomeCounty}, k.county from cases.case k
    where k.received_by in (${selectActiveSubtreeIds(node.path)}) and ${isOutsideGuest}`
  // The destination is where the member lives, as in the list. A host may serve a whole city.
  const rows = await ctx.query(sql<{ from: string; to: string; n: number }>`
    select f.*, count(*)::int as n from (
      select r.county as from, left(r.area_code, 6) as to from floating.registration r where ${inScope} and not ${isAbsenceOver}
      ${side === 'IN' ? guests : sql``}) f group by 1, 2 order by 3 desc, 1, 2`)
  const total = rows.reduce((sum, { n }) => sum + n, 0)
  const idOf = ({ from, to }: (typeof rows)[number]) => `${from} ${to}`
  const hidden = chooseHiddenCells(
    mayShowCount(total),
    total,
    rows.map((row) => ({ id: idOf(row), count: row.n })),
  )
  const names = await areaNames(ctx, [...new Set(rows.flatMap(({ from, to }) => [from, to]))])
  const province = await getProvince(ctx)
  const items = rows.map((row): Flow => ({
    fromCode: row.from,
    fromName:
      names.get(row.from) ?? (row.from.startsWith(province.code) ? undefined : provinces.words[row.from.slice(0, 2)]?.zh) ?? row.from,
    toCode: row.to,
    toName: names.get(row.to) ?? (row.to.startsWith(province.code) ? row.to : '省外'),
    members: hidden.has(idOf(row)) ? null : row.n,
  }))
  return { items, total: mayShowCount(total) ? total : null, asOf: ctx.now.toISOString() }
}
