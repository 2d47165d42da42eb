/** Maps an area to its two head nodes: its agency (government, centre or station) and its leading party organisation. */
import { agencyId } from '#modules/directory/agencies'
import { leadsLocalArea } from '#modules/core/cases'
import { reportMeasureNames, type ReportMeasure } from '#contract/portal/measures'
import { type Context, chooseHiddenCells, DomainError, type Node, sql } from '#platform'

export interface AreaHead {
  id: string
  county: string
}

export interface Area {
  code: string
  name: string
  parentCode: string | null
  office: AreaHead
  /** Not every village has one. */
  party: AreaHead | undefined
}

export const officeOf = (code: string): AreaHead => ({ id: agencyId(code), county: code.slice(0, 6) })

/** Returns the area codes from the county down to this area. Empty above county level. */
const codesFromCounty = (code: string): string[] =>
  code.slice(4, 6) === '00' ? [] : [...new Set([6, 9, 12].map((digits) => code.slice(0, digits).padEnd(12, '0')))]

async function readAreas(ctx: Context, code: string, parents: readonly string[]): Promise<Area[]> {
  const rows = await ctx.query(sql<Omit<Area, 'office' | 'party'> & { party: AreaHead | null }>`
    with party as materialized (
      select distinct on (area_code) area_code, id, county from (
        select * from organisations.organisation where kind = 'LOCAL_COMMITTEE' and dissolved_on is null and area_code like '%000000'
        union all select * from organisations.organisation o where area_code ~>=~ ${code.slice(0, 6)} and area_code ~<=~ ${`${code.slice(0, 6)}999999`} and ${leadsLocalArea}
          and (area_code like '%000' or starts_with(area_code, ${code.slice(0, 9)}))) o
      order by area_code, below desc, path)
    select a.code, a.short_name || case when a.retired_on is null then '' else '（已撤并）' end as name, a.parent_code,
      (select json_build_object('id', id, 'county', county) from party where area_code = a.code) as party
    from areas.area a where a.code = any(${parents}::text[]) or a.parent_code = any(${parents}::text[]) order by a.code`)
  return rows.map((row) => ({ ...row, office: officeOf(row.code), party: row.party ?? undefined }))
}

/** `around` has the area, its children, and its ancestors and their children up to the county. */
export interface AreaWithNeighbours {
  area: Area
  around: Area[]
}

const readAround = (ctx: Context, code: string) => readAreas(ctx, code, [...codesFromCounty(code), code])

/** @throws DomainError NOT_FOUND */
export async function getAreaWithNeighbours(ctx: Context, code: string): Promise<AreaWithNeighbours> {
  const around = await readAround(ctx, code)
  const area = around.find((each) => each.code === code)
  if (area === undefined) throw new DomainError('NOT_FOUND')
  return { area, around }
}

/** Finds the area that this node leads. Returns undefined for a department, a company's committee, or one of several branches in a village. */
export async function findAreaLedBy(ctx: Context, node: Node): Promise<AreaWithNeighbours | undefined> {
  const { code } = await ctx.get(sql<{ code: string }>`
    select area_code as code from organisations.organisation where id = ${node.id} union all select area_code from agencies.agency where id = ${node.id}`)
  const around = await readAround(ctx, code)
  const area = around.find((each) => each.code === code && isHeadOf(each, node.id))
  return area && { area, around }
}

export const isHeadOf = ({ office, party }: Area, id: string): boolean => office.id === id || party?.id === id

type Figures = Record<ReportMeasure, number>

/**
 * Returns a lookup of report counts by area, with small counts suppressed. Below county level a small count could identify a reporter, so
 * it is null, as is any count from which it could be derived. Computed from the county downwards, and the same for every user.
 */
export function visibleReportCounts(
  { area, around }: { area: Area; around: readonly Area[] },
  figuresOf: (office: AreaHead, areaCode: string) => Figures,
): (code: string) => Record<ReportMeasure, number | null> {
  const figures = new Map(around.map(({ code, office }) => [code, figuresOf(office, code)]))
  const countOf = (code: string, name: ReportMeasure) => figures.get(code)?.[name] ?? 0
  const hidden = new Set<string>()
  for (const name of reportMeasureNames) {
    for (const code of codesFromCounty(area.code)) {
      const parts = around.flatMap((part) =>
        part.parentCode === code ? [{ id: `${part.code} ${name}`, count: countOf(part.code, name) }] : [],
      )
      const [isShown, sum] = [!hidden.has(`${code} ${name}`), countOf(code, name)]
      const hiding = chooseHiddenCells(isShown, sum, parts)
      // If the visible parts add up to the total, the others are clearly zero and need no suppression.
      const isAllShown = isShown && sum === parts.reduce((all, { id, count }) => all + (hiding.has(id) ? 0 : count), 0)
      if (!isAllShown) for (const id of hiding) hidden.add(id)
    }
  }
  return (code) =>
    Object.fromEntries(reportMeasureNames.map((name) => [name, hidden.has(`${code} ${name}`) ? null : countOf(code, name)])) as Figures
}
