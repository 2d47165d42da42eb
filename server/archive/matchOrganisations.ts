/** Places the archive's tree in this installation, and merges the organisations that both have. */
import { findParentKindProblem, type Kind } from '#modules/directory/organisations'
import { type Context, sql } from '#platform'
import { readRows } from './format.ts'
import type { ImportPlan } from './importPlan.ts'

type OrganisationRow = Record<'id' | 'name' | 'name_full' | 'path' | 'county' | 'area_code', string> &
  Record<'org_code' | 'parent_id' | 'dissolved_on', string | null> & { kind: Kind }

async function checkPlacement(ctx: Context, { parent, conflicts }: ImportPlan, root: OrganisationRow): Promise<void> {
  const problem = findParentKindProblem(root.kind, parent.kind)
  if (problem !== undefined) conflicts.push({ zh: `--under：${problem.zh}`, en: `--under: ${problem.en}` })
  const outside = await ctx.find(sql`
    select from areas.area where not exists (
      select from areas.area where code in (${root.area_code}, ${`${root.county}000000`}) and ${parent.areaCode} = any(above || code)) limit 1`)
  if (outside !== undefined || (root.kind === 'LOCAL_COMMITTEE' && root.area_code === parent.areaCode))
    conflicts.push({
      zh: `${root.name_full}（${root.area_code}）不在${parent.name}的下辖区域内。请用 --under 指定其上级党组织，或先登记该行政区划。`,
      en: `${root.name_full} (${root.area_code}) is not in an area below ${parent.name}. Name its superior with --under, or register the area first.`,
    })
}

/** The archive's history replaces that of an organisation which was only registered here. */
async function clearForMerge(ctx: Context, { notices }: ImportPlan, id: string, name: string): Promise<void> {
  await ctx.query(sql`delete from organisations.affiliation where organisation_id = ${id}`)
  await ctx.query(sql`delete from statistics.count where organisation_id = ${id}`)
  const unlocked = await ctx.query(sql`
    delete from statistics.closed where organisation_id = ${id} and not exists (
      select from statistics.person p join organisations.organisation o on o.id = p.organisation_id
      where starts_with(o.path, (select path from organisations.organisation where id = ${id}))) returning year`)
  notices.push({
    zh: `${name}已存在，将合并：基本信息以数据包为准，本平台的岗位和记录保留。`,
    en: `${name} exists and is merged: its details come from the archive, and its posts and records here are kept.`,
  })
  if (unlocked.length > 0)
    notices.push({
      zh: `${name}不再计入上级已锁定年度的统计，其党员在下一年度计为整建制转入。`,
      en: `${name} no longer counts in the years that its superiors have locked. Its members count as moved in during the next year.`,
    })
}

/** Two organisations are the same if they have the same superior and the same code or name. Local committees also match by area. */
export async function matchOrganisations(ctx: Context, plan: ImportPlan): Promise<void> {
  const { archive, parent, ids, conflicts } = plan
  const { root } = archive.manifest
  const rows: OrganisationRow[] = []
  for await (const row of readRows<OrganisationRow>(archive, 'organisations.organisation')) rows.push(row)
  const known = await ctx.find(sql<{ name: string }>`
    select name_full as name from organisations.organisation where id = any(${rows.map(({ id }) => id)}::uuid[]) order by path limit 1`)
  if (known !== undefined) {
    conflicts.push({
      zh: `本平台已有${known.name}的数据，不能再次并入。请在本平台补录其后的变动，或先恢复并入前的备份。`,
      en: `The records of ${known.name} are already here. Enter later changes here, or first restore the backup from before the import.`,
    })
    return
  }
  if (root.parentId !== null) ids.set(root.parentId, parent.id)
  for (const row of rows.toSorted((a, b) => a.path.length - b.path.length)) {
    if (row.id === root.id) await checkPlacement(ctx, plan, row)
    const parentId = row.id === root.id ? parent.id : (ids.get(row.parent_id ?? '') ?? null)
    if (row.dissolved_on !== null) continue
    const [twin, another] = await ctx.query(sql<{ id: string; name: string; fits: boolean }>`
      select id, name_full as name, (parent_id = ${parentId} and county = ${row.county} and kind = ${row.kind} and dissolved_on is null) is true as fits
      from organisations.organisation
      where org_code = ${row.org_code}
        or (dissolved_on is null and parent_id = ${parentId} and (name_full = ${row.name_full} or (name = ${row.name} and county = ${row.county})))
        or (${row.kind === 'LOCAL_COMMITTEE'} and dissolved_on is null and kind = 'LOCAL_COMMITTEE' and area_code = ${row.area_code})`)
    if (twin === undefined) continue
    if (twin.fits && another === undefined && ![...ids.values()].includes(twin.id)) {
      ids.set(row.id, twin.id)
      await clearForMerge(ctx, plan, twin.id, twin.name)
    } else
      conflicts.push({
        zh: `${row.name_full}与本平台的${twin.name}重复，但上级、类型或所在地不一致。请核对 --under，或在其中一个平台更正。`,
        en: `${row.name_full} duplicates ${twin.name} here, but with another superior, kind or area. Check --under, or correct one of them.`,
      })
  }
}
