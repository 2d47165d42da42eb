/** Matches a row to its area and stored agency: by name, or else by area and kind or matter. */
import { areaAliasesSql } from '#modules/directory/areas'
import { agencyId, type AgencyRecord, findServedArea, listAgencyRecords } from '#modules/directory/agencies'
import type { Words } from '#contract/vocabulary'
import { type Context, sql } from '#platform'
import { compact } from '../spreadsheet/cells.ts'
import { guessMatter } from './agenciesMatters.ts'

const stationName = /(服务站|村委会|居委会|[村居]民委员会|村|社区)$/
/** Names of the one agency that stands for a whole area. */
const areaOfficeName = /(政府|街道办事处|街道办|(便民|为民|党群|政务|综合)服务中心|[镇乡]|街道)$/
/** A whole department, unlike a unit within one, such as 公安局交警大队. */
const departmentName = /(局|厅|委|委员会|联合会|残联|信访室|政务服务中心)$/

interface Area {
  code: string
  name: string
  shortName: string
  level: string
  /** Codes of the areas above it, and its own. */
  line: string[]
  /** Its other codes and former names. */
  aliases: string[]
}

export class AgencyLookup {
  readonly #served: Area | undefined
  readonly #areas: Map<string, Area>
  readonly #areasByName = new Map<string, Area[]>()
  readonly #agencies: Map<string, AgencyRecord>
  readonly #agenciesByName: Map<string, AgencyRecord[]>

  constructor(servedCode: string, areas: readonly Area[], agencies: readonly AgencyRecord[]) {
    this.#areas = new Map(areas.map((area) => [area.code, area]))
    this.#served = this.#areas.get(servedCode)
    for (const area of areas)
      for (const name of new Set([area.name, area.shortName, ...area.aliases]))
        this.#areasByName.set(name, [...(this.#areasByName.get(name) ?? []), area])
    this.#agencies = new Map(agencies.map((agency) => [agency.id, agency]))
    this.#agenciesByName = Map.groupBy(agencies, ({ name }) => compact(name))
  }

  get(id: string): AgencyRecord | undefined {
    return this.#agencies.get(id)
  }

  /** Returns the area's name. A village gets its township in front: 金水河镇金水河村. */
  areaName(code: string): string {
    const area = this.#areas.get(code)
    return `${area?.level === 'VILLAGE' ? this.#areas.get(area.line.at(-2) ?? '')?.shortName : ''}${area?.shortName}`
  }

  #areasNamedIn(text: string): Area[] {
    const found = new Set<Area>()
    for (let start = 0; start < text.length; start += 1) {
      for (let end = Math.min(text.length, start + 30); end > start + 1; end -= 1) {
        const areas = this.#areasByName.get(text.slice(start, end))
        if (areas === undefined) continue
        for (const area of areas) found.add(area)
        start = end - 1
        break
      }
    }
    return [...found]
  }

  /**
   * Resolves a row's area: the area of the only agency with this name, or else the lowest area in its cells. A county's departments
   * may omit the area.
   * @param areaText a code or names such as 金水河镇隔界村; may be empty
   * @returns its code, or why there is none
   */
  findArea(name: string, areaText: string): string | Words {
    const served = this.#served
    const shown = areaText || name
    const outside = {
      zh: `“${shown}”不在本平台的服务范围（${served?.shortName}）内，或无法确定所在地区。请在“所在地区”中填写乡镇和村（社区）名称，或12位区划代码。`,
      en: `“${shown}” is outside the served area (${served?.shortName}), or its area is unclear. Enter the township and village, or the 12-digit area code.`,
    }
    if (served === undefined) return outside
    const isServed = (area: Area | undefined) => area?.line.includes(served.code) === true
    if (/^\d+$/.test(areaText)) {
      const code = areaText.padEnd(12, '0')
      return [this.#areas.get(code), ...(this.#areasByName.get(code) ?? [])].find(isServed)?.code ?? outside
    }
    const given = this.#areasNamedIn(areaText)
    if (areaText !== '' && given.length === 0) return outside
    const nameMatches = this.#agenciesByName.get(compact(name)) ?? []
    if (areaText === '' && nameMatches.length === 1) return nameMatches[0]?.areaCode ?? outside
    const isStation = stationName.test(name)
    const inName = this.#areasNamedIn(compact(name)).filter(({ level }) => level !== 'VILLAGE' || isStation || areaOfficeName.test(name))
    const named = [...new Set([...given, ...inName])]
    if (named.some((area) => !isServed(area) && !served.line.includes(area.code))) return outside
    const score = ({ line }: Area) => named.filter(({ code }) => line.includes(code)).length * 10 + line.length
    const [best, second] = named
      .filter((area) => isServed(area) && (!isStation || area.level === 'VILLAGE'))
      .toSorted((a, b) => score(b) - score(a))
    if (best === undefined)
      return named.length === 0 && !isStation && !/[镇乡村](?!建设|局|振兴)|街道|社区/.test(name) ? served.code : outside
    if (second === undefined || score(second) < score(best)) return best.code
    const examples = [best, second].map(({ code }) => this.areaName(code)).join('、')
    return {
      zh: `有多个地区符合“${shown}”。请在“所在地区”中写明上级，如：${examples}。`,
      en: `Several areas fit “${shown}”. Name the area above as well: ${examples}.`,
    }
  }

  findByName(areaCode: string, name: string): AgencyRecord | undefined {
    return this.#agenciesByName.get(compact(name))?.find((agency) => agency.areaCode === areaCode)
  }

  /** Finds the built-in agency for the role that a name suggests: the area's own office, or its department for a matter. */
  findByRole(areaCode: string, name: string): AgencyRecord | undefined {
    const own = this.get(agencyId(areaCode))
    if (own?.kind === 'STATION') return stationName.test(name) || areaOfficeName.test(name) ? own : undefined
    // A township that the area list does not know must not be taken for its county.
    if (own?.kind === 'GOVERNMENT' && /[镇乡](人民)?政府$|(便民|为民|党群)服务中心$/.test(name)) return undefined
    if (own?.kind === 'SERVICE_CENTRE')
      return areaOfficeName.test(name) && !/村(?!综合)|社区/.test(name.replace(this.areaName(areaCode), '')) ? own : undefined
    if (name.endsWith('政府')) return own
    const matter = departmentName.test(name) ? guessMatter(name) : undefined
    return matter && this.get(agencyId(areaCode, matter))
  }
}

/** Loads the open agencies, the served areas, and the other counties and prefectures, which are recognised in order to be refused. */
export async function loadAgencyLookup(ctx: Context): Promise<AgencyLookup> {
  const { code = '' } = (await findServedArea(ctx)) ?? {}
  const areas = await ctx.query(sql<Area>`
    select code, name, short_name, level, above || code as line, ${areaAliasesSql('a')} as aliases from areas.area a
    where retired_on is null and (${code} = any(above || code) or code like '%000000')`)
  return new AgencyLookup(code, areas, await listAgencyRecords(ctx, sql`g.closed_on is null`))
}
