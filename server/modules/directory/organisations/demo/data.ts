/** The organisations of the demo: a whole province down to the townships, and one county of every prefecture down to the branches. */
import { hash } from 'node:crypto'
import type { Kind } from '../kinds.ts'
import { uuidFromHash } from '#platform'
import type { NewOrganisation } from '../add.ts'
import { pathUnder } from '../paths.ts'

/**
 * Returns a deterministic demo ID for the given names (UUID version 8, from a hash). Examples:
 * - `demoId('committee', areaCode)`: the committee of a province, prefecture, county or township (twelve digits)
 * - `demoId('village', areaCode)`: the organisation of a village or community
 * - `demoId('branch', areaCode, '1')`: its first branch
 * - `demoId('branch', '隔界村')`: the branch of the first demo scenario
 */
export function demoId(...names: string[]): string {
  const hashed = hash('sha256', names.join('\0'), 'buffer')
  return uuidFromHash(hashed, '89ab'[((hashed[8] ?? 0) >> 4) & 3])
}

export interface DemoArea {
  code: string
  name: string
  shortName: string
  parentCode: string | null
}

export interface DemoAreas {
  province: DemoArea[]
  prefectures: DemoArea[]
  counties: DemoArea[]
  townships: DemoArea[]
  villages: DemoArea[]
}

/** 金平县, where the county's demo users work. All its townships use the platform. */
export const demoCounty = '532530'
/** 金平县、昭阳区、西山区、楚雄市: the counties in which every village is seeded. */
export const countiesInFull: readonly string[] = [demoCounty, '530602', '530112', '532301']
/** The number of villages per township that get a branch in a partly seeded county. */
const villagesPerTownship = 2
const kunming = '530100000000'
const yirenTown = '532301102006'
const jinshuihe = '532530102201'

const chineseNumerals = ['一', '二', '三']
/** Returns a deterministic number less than `below` for a code. */
const pick = (code: string, below: number) => hash('sha256', code, 'buffer').readUInt32BE(0) % below

/** Name endings per kind: the official one on the stamp, and the everyday one. */
const endings: Partial<Record<Kind, readonly [seal: string, everyDay: string]>> = {
  LOCAL_COMMITTEE: ['委员会', '委'],
  GRASSROOTS_COMMITTEE: ['委员会', '党委'],
  WORK_COMMITTEE: ['工作委员会', '党工委'],
  GENERAL_BRANCH: ['总支部委员会', '党总支'],
  BRANCH: ['支部委员会', '党支部'],
  FLOATING_ORG: ['支部委员会', '党支部'],
}

type OrganisationSpec = Pick<NewOrganisation, 'id' | 'kind' | 'parentId' | 'areaCode' | 'sector'> &
  Partial<NewOrganisation> & {
    /** The stems before the ending: for the official name, the list name and the short name. */
    called: readonly [seal: string, name: string, short: string]
  }

class TreeBuilder {
  readonly rows: NewOrganisation[] = []
  readonly #paths = new Map<string, string>()

  add({ called: [seal, name, short], ...row }: OrganisationSpec): string {
    const superior = row.parentId === null ? '' : this.#paths.get(row.parentId)
    if (superior === undefined) throw new Error(`${name} comes before its superior`)
    const path = pathUnder(superior, row.id)
    const [onSeal, everyDay] = endings[row.kind] ?? ['', '']
    this.#paths.set(row.id, path)
    this.rows.push({
      nameFull: `${row.kind === 'LOCAL_COMMITTEE' ? '中国共产党' : '中共'}${seal}${onSeal}`,
      name: `${name}${everyDay}`,
      shortName: `${short}${everyDay}`,
      unitSituation: 'SAME_AS_SUPERIOR',
      units: [],
      county: row.areaCode.slice(0, 6),
      establishedOn: foundingDay(row.kind, row.id),
      ...row,
      path,
    })
    return row.id
  }
}

/** Picks a plausible founding day: committees are older than branches. */
function foundingDay(kind: Kind, id: string): string {
  const eras: Partial<Record<Kind, number>> = {
    LOCAL_COMMITTEE: 1950,
    GRASSROOTS_COMMITTEE: 1958,
    WORK_COMMITTEE: 1958,
    GENERAL_BRANCH: 1984,
  }
  const era = eras[kind] ?? 1996
  const day = (salt: string, below: number) => String(1 + pick(id + salt, below)).padStart(2, '0')
  return `${era + pick(id, kind === 'LOCAL_COMMITTEE' ? 1 : 8)}-${day('month', 12)}-${day('day', 28)}`
}

/** Builds the demo's organisations, parents before children. */
export function demoOrganisations(areas: DemoAreas): NewOrganisation[] {
  const tree = new TreeBuilder()
  for (const { code, name, shortName, parentCode } of [...areas.province, ...areas.prefectures, ...areas.counties]) {
    const parentId = parentCode === null ? null : demoId('committee', parentCode)
    const called = [name, `中共${shortName}`, shortName] as const
    tree.add({ id: demoId('committee', code), parentId, kind: 'LOCAL_COMMITTEE', areaCode: code, sector: 'GOV', called })
  }
  const countyOf = new Map(areas.counties.map((county) => [county.code, county]))
  const villagesOf = Map.groupBy(areas.villages, (village) => village.parentCode)
  const inPart = partlySeededCounties(areas)
  for (const township of areas.townships) {
    const county = countyOf.get(township.parentCode ?? '')
    if (county === undefined) continue
    const townshipNames = { seal: county.name + township.name, short: township.shortName }
    // Towns and townships have a committee, streets and development zones a work committee.
    const hasWorkCommittee = /(街道|区)$/.test(township.name)
    const committee = tree.add({
      id: demoId('committee', township.code),
      parentId: demoId('committee', county.code),
      kind: hasWorkCommittee ? 'WORK_COMMITTEE' : 'GRASSROOTS_COMMITTEE',
      areaCode: township.code,
      sector: hasWorkCommittee ? 'COMMUNITY' : 'GOV',
      called: [townshipNames.seal, county.shortName + township.shortName, township.shortName],
    })
    const villages = villagesOf.get(township.code) ?? []
    const isFullySeeded = countiesInFull.includes(township.code.slice(0, 6))
    if (!isFullySeeded && !inPart.has(township.code.slice(0, 6))) continue
    for (const village of isFullySeeded ? villages : villages.slice(0, villagesPerTownship))
      addVillage(tree, village, committee, townshipNames, isFullySeeded)
  }
  addHighways(tree, areas)
  addFloating(tree)
  return tree.rows
}

/** The partly seeded counties: the first county of each prefecture that has no fully seeded one. */
function partlySeededCounties({ prefectures, counties }: DemoAreas): Set<string> {
  const chosen = prefectures.flatMap(({ code }) => {
    const below = counties.filter((county) => county.parentCode === code).map((county) => county.code.slice(0, 6))
    return below.some((county) => countiesInFull.includes(county)) ? [] : below.slice(0, 1)
  })
  return new Set(chosen)
}

/** Most villages have a general branch with two or three branches, every fifth a single branch; one community has a committee. */
function addVillage(
  tree: TreeBuilder,
  village: DemoArea,
  township: string,
  above: { seal: string; short: string },
  isFullySeeded: boolean,
): void {
  const { code: areaCode, shortName: stem } = village
  const sector = stem.endsWith('社区') ? 'COMMUNITY' : 'RURAL'
  const called = (name: string) => [above.seal + name, above.short + name, name] as const
  const isSingle = !isFullySeeded || (areaCode !== yirenTown && areaCode !== jinshuihe && pick(areaCode, 5) === 0)
  const kind = isSingle ? 'BRANCH' : areaCode === yirenTown ? 'GRASSROOTS_COMMITTEE' : 'GENERAL_BRANCH'
  const id = tree.add({ id: demoId('village', areaCode), parentId: township, kind, areaCode, sector, called: called(stem) })
  if (isSingle) return
  branchNames(village).forEach((name, i) => {
    const branch = name === '隔界村' ? demoId('branch', name) : demoId('branch', areaCode, String(i + 1))
    tree.add({ id: branch, parentId: id, kind: 'BRANCH', areaCode, sector, called: called(name) })
  })
}

function branchNames({ code, shortName: stem }: DemoArea): string[] {
  if (code === yirenTown) return ['商户', '东区', '西区', '北区', '物业'].map((part) => `彝人古镇${part}`)
  const numbered = chineseNumerals.slice(0, 2 + pick(code, 2)).map((number) => `${stem}第${number}`)
  return code === jinshuihe ? ['隔界村', ...numbered.slice(0, 2)] : numbered
}

/** 云南省公路局: a committee directly under the province, a general branch in each prefecture, branches in some of its counties. */
function addHighways(tree: TreeBuilder, { province: [yunnan], prefectures, counties }: DemoAreas): void {
  if (yunnan === undefined) return
  const sector = 'OTHER_INST'
  const bureau = tree.add({
    id: demoId('highways'),
    parentId: demoId('committee', yunnan.code),
    kind: 'GRASSROOTS_COMMITTEE',
    areaCode: yunnan.code,
    sector,
    called: ['云南省公路局', '云南省公路局', '省公路局'],
    unitSituation: 'LEGAL_UNIT',
    units: [{ name: '云南省公路局', creditCode: null }],
  })
  for (const { code, shortName } of prefectures) {
    const office = `${shortName.replace(/[州市]$/, '')}公路局`
    const called = [office, `省公路局${office}`, office] as const
    const general = tree.add({ id: demoId('highways', code), parentId: bureau, kind: 'GENERAL_BRANCH', areaCode: code, sector, called })
    for (const county of counties.filter(({ parentCode }) => parentCode === code).slice(0, 2 + pick(code, 3))) {
      const name = `${county.shortName.replace(/[县市区]$/, '')}公路分局`
      tree.add({
        id: demoId('highways', county.code),
        parentId: general,
        kind: 'BRANCH',
        areaCode: county.code,
        sector,
        called: [office + name, office + name, name],
      })
    }
  }
}

/** 昆明流动党员管理工委 and two organisations of members who work away from home. */
function addFloating(tree: TreeBuilder): void {
  const sector = 'SOCIAL_ORG'
  const parentId = tree.add({
    id: demoId('floating', 'committee'),
    parentId: demoId('committee', kunming),
    kind: 'WORK_COMMITTEE',
    areaCode: kunming,
    sector,
    called: ['昆明市流动党员管理', '昆明市流动党员管理', '昆明流动党员管理'],
    establishedOn: '2024-12-02',
  })
  for (const [id, home, short, establishedOn] of [
    ['昆明流动党员', '金平县', '金平', '2025-03-03'],
    ['昭通驻昆流动党员', '昭通市', '昭通', '2025-01-06'],
  ] as const) {
    const name = `${home}驻昆明流动党员`
    const called = [name, name, `${short}驻昆流动党员`] as const
    tree.add({ id: demoId('branch', id), parentId, kind: 'FLOATING_ORG', areaCode: '530112000000', sector, called, establishedOn })
  }
}
