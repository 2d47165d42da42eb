/** The demo: next month's roster of two branches, compared and waiting for the selection. It changes no member. */
import { demoId } from '#modules/directory/organisations'
import { type Node, type RunInTransaction, type Services, sql } from '#platform'
import { runImport } from '../jobs.ts'
import { getOwnImport, updateImport } from '../records.ts'
import { uploadGeneratedTable } from '../uploadGenerated.ts'

/** Uploads the file as the caller of `within`. Its numbers are masked, as in the platform's own export. */
export async function seedRosterUpdate(within: RunInTransaction, services: Services, node: Node): Promise<void> {
  const members = await within((ctx) =>
    ctx.query(sql<Record<'name' | 'identityMasked' | 'bornOn' | 'branch', string>>`
      select m.name, m.identity_masked, m.born_on, o.name_full as branch
      from members.member m join organisations.organisation o on o.id = m.organisation_id
      where m.county = ${node.county} and ${ctx.scope.covers(sql`m.path`)} and m.stage in ('FULL', 'PROBATIONARY') and m.membership = 'NORMAL'
      order by m.path desc, m.born_on, m.id`),
  )
  const [first, second] = Map.groupBy(members, ({ branch }) => branch).values()
  if (first === undefined || second === undefined) return
  // The youngest member of the first branch is absent, the oldest has died, and one has moved.
  const rows = [...first.slice(0, -1), ...second].map(({ name, identityMasked, bornOn, branch }, n) => [
    name,
    identityMasked,
    bornOn,
    n === 1 ? (second[0]?.branch ?? branch) : branch,
    n === 0 ? '因病去世' : '',
  ])
  const id = demoId('import', 'roster-update')
  const request = { id, node, kind: 'roster-update', variant: null, fileName: '本月党员名册.csv' } as const
  await uploadGeneratedTable(within, services, request, [['姓名', '身份证号', '出生日期', '所在党支部', '变动情况'], ...rows])
  await runImport(within, services, id)
  await within(async (ctx) => updateImport(ctx, await getOwnImport(ctx, id), { dismissed: true }))
}
