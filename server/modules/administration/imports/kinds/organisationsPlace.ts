/** Places each row in the organisation tree: resolves its superior, then matches a stored organisation or adds a new one. */
import { randomUUID } from 'node:crypto'
import type { RowProblem } from '#contract/administration/imports'
import { fullName, findParentKindProblem, pathUnder } from '#modules/directory/organisations'
import { rowError, rowWarning } from '../spreadsheet/cells.ts'
import type { AreaIndex } from './organisationsAreas.ts'
import type { OrganisationRow } from './organisationsFormat.ts'
import { everydayName, guessSector, nameKey } from './organisationsNames.ts'
import { append, type Entry, type Tree } from './organisationsTree.ts'

export interface Placed {
  /** Undefined if `problems` contains an error. Warnings alone do not reject the row. */
  entry: Entry | undefined
  problems: RowProblem[]
}

/** Maximum depth of the tree. Real trees have at most eight levels, and a path must fit into a database index. */
const maxDepth = 20

const unknownAreaHint = {
  zh: '请核对名称或填写12位区划代码；新设或更名的，请先在“机构管理 › 行政区划”中登记。',
  en: 'Check the name or enter the 12-digit code. Register a new or renamed area first, under Agencies › Areas.',
}

class RowRefused extends Error {
  readonly problem: RowProblem

  constructor(field: string, zh: string, en: string) {
    super(en)
    this.problem = rowError(field, zh, en)
  }
}

const pathOf = ({ parent, shortName }: Entry) => (parent === undefined ? shortName : `${parent.shortName}/${shortName}`)

/** Places rows on demand, each superior before the rows below it, so the order of rows in the file does not matter. */
export class Placer {
  readonly #tree: Tree
  readonly #areas: AreaIndex
  readonly #rowsByName = new Map<string, OrganisationRow[]>()
  readonly #placed = new Map<OrganisationRow, Placed>()
  readonly #inProgress = new Set<OrganisationRow>()
  readonly #claimed = new Set<Entry>()
  readonly #superiors = new Map<string, Entry[]>()
  readonly #codes: Map<string, string>
  readonly #mayAddFloating: boolean

  /** @param codes the id of the stored organisation for each 党组织代码 in use */
  constructor(tree: Tree, areas: AreaIndex, rows: readonly OrganisationRow[], codes: Map<string, string>, mayAddFloating: boolean) {
    this.#tree = tree
    this.#areas = areas
    this.#codes = codes
    this.#mayAddFloating = mayAddFloating
    for (const row of rows)
      for (const name of [row.name, row.shortName]) if (name !== '') append(this.#rowsByName, areas.splitKey(name).rest, row)
  }

  place(row: OrganisationRow): Placed {
    const known = this.#placed.get(row)
    if (known !== undefined) return known
    const placed: Placed = { entry: undefined, problems: [] }
    this.#inProgress.add(row)
    try {
      placed.entry = this.#resolve(row, placed.problems)
    } catch (error) {
      if (!(error instanceof RowRefused)) throw error
      placed.problems.push(error.problem)
    }
    this.#inProgress.delete(row)
    this.#placed.set(row, placed)
    return placed
  }

  /**
   * Finds possible duplicates: stored organisations that have this row's name but were not matched by any row. Returns their paths.
   * Call it after every row is placed.
   */
  findNamesakes(row: OrganisationRow): string[] {
    return this.#tree.findAll(row.name).flatMap((entry) => (entry.stored === undefined || this.#claimed.has(entry) ? [] : [pathOf(entry)]))
  }

  #resolve(row: OrganisationRow, problems: RowProblem[]): Entry {
    const { root } = this.#tree
    const nameMatches = this.#tree.findAll(row.name).filter(({ stored }) => stored !== undefined)
    const isRoot = nameMatches.includes(root) && !this.#tree.findAll(row.superior).includes(root)
    const parent = isRoot ? undefined : row.superior === '' ? root : this.#findSuperior(row)
    const child =
      parent && (this.#tree.findChild(parent, row.name) ?? (row.shortName === '' ? undefined : this.#tree.findChild(parent, row.shortName)))
    const existing = isRoot ? root : (child ?? (row.superior === '' && nameMatches.length === 1 ? nameMatches[0] : undefined))
    if (existing !== undefined && this.#claimed.has(existing))
      throw new RowRefused(
        'name',
        `${pathOf(existing)}在本表中重复，请删除或跳过其中一行。`,
        `${pathOf(existing)} appears twice. Skip one of the rows.`,
      )
    const holder = row.orgCode === null ? undefined : this.#codes.get(row.orgCode)
    if (holder !== undefined && holder !== existing?.id)
      throw new RowRefused(
        'orgCode',
        `党组织代码${row.orgCode}已属于另一个党组织。请核对代码；更名或调整隶属须按文件办理。`,
        `The code ${row.orgCode} belongs to another organisation. Check it; a rename or move needs a document.`,
      )
    const entry = existing === undefined ? this.#add(row, parent ?? root, problems) : this.#update(row, existing, problems)
    this.#claimed.add(entry)
    if (row.orgCode !== null) this.#codes.set(row.orgCode, entry.id)
    return entry
  }

  #findSuperior(row: OrganisationRow): Entry {
    const text = row.superior
    // An office calls its own committee just 县委 or 镇党委.
    if (/^([省州市县区旗盟镇乡]|街道)党?工?委$/.test(text) && this.#tree.root.shortName.endsWith(text)) return this.#tree.root
    const above = text.split(/[/\\>›→]/).filter((part) => part !== '')
    const name = above.pop() ?? ''
    const rows = this.#rowsByName.get(this.#areas.splitKey(name).rest) ?? []
    let found = this.#superiors.get(text)
    if (found === undefined) {
      if (this.#inProgress.size > maxDepth) throw tooDeep()
      for (const other of rows) if (!this.#inProgress.has(other)) this.place(other)
      const inside = above.filter((part) => !this.#tree.findAll(part).includes(this.#tree.root))
      found = this.#tree.findAll(name).filter((entry) => this.#tree.isBelow(entry, inside))
      if (!rows.some((other) => this.#inProgress.has(other))) this.#superiors.set(text, found)
    }
    // If several superiors match, use the row's own name and area to choose one.
    const nearby = found.length > 1 ? found.filter((entry) => this.#matchesLocation(row, entry)) : found
    const [superior] = nearby
    if (superior !== undefined && nearby.length === 1) return superior
    const examples = found.slice(0, 3).map(pathOf).join('、')
    if (found.length > 1)
      throw new RowRefused(
        'superior',
        `有${found.length}个党组织名为“${text}”，请同时填写其上级，如：${examples}。`,
        `${found.length} organisations are called "${text}". Add its superior, as in: ${examples}.`,
      )
    if (rows.some((other) => this.#inProgress.has(other)))
      throw new RowRefused(
        'superior',
        `上级党组织“${text}”为本组织或其下级，隶属关系形成循环，请更正。`,
        `The superior "${text}" is this organisation or one below it; correct the cycle.`,
      )
    if (rows.some((other) => this.place(other).entry === undefined))
      throw new RowRefused(
        'superior',
        `上级党组织“${text}”所在的行有错误，请先更正该行。`,
        `The row of the superior "${text}" has an error; correct that first.`,
      )
    throw new RowRefused(
      'superior',
      `在${this.#tree.root.shortName}之下和本表无错误的行中都没有找到“${text}”。请核对名称，或补充、更正该党组织所在的行。`,
      `"${text}" is neither below ${this.#tree.root.shortName} nor a valid row of this file. Check the name, or add or correct its row.`,
    )
  }

  #matchesLocation(row: OrganisationRow, superior: Entry): boolean {
    const inside = (code: string) => this.#areas.contains(superior.areaCode, code)
    return this.#tree.liesIn(superior, row.name) && (row.area === '' || this.#areas.find(row.area, this.#areas.root).some(inside))
  }

  /** Resolves the area from the row's area cell. If that is empty, uses the area at the start of its name, or else the superior's area. */
  #findArea(row: OrganisationRow, parent: Entry, problems: RowProblem[]): string {
    const codes =
      row.area === '' ? this.#areas.readLeading(nameKey(row.name), parent.areaCode).codes : this.#areas.find(row.area, parent.areaCode)
    const [code] = codes
    if (code !== undefined && codes.length === 1 && this.#areas.contains(this.#areas.root, code)) return code
    const examples = codes
      .slice(0, 3)
      .map((each) => this.#areas.describe(each))
      .join('、')
    if (row.area === '') {
      if (codes.length > 1)
        problems.push(
          rowWarning(
            'area',
            `名称可能指${examples}，暂用上级的行政区划。请填写所在行政区划。`,
            `The name may mean ${examples}, so the superior's area is used. Enter the area.`,
          ),
        )
      return parent.areaCode
    }
    const root = this.#areas.describe(this.#areas.root)
    throw codes.length > 1
      ? new RowRefused(
          'area',
          `有${codes.length}个“${row.area}”，请填写完整名称，如：${examples}。`,
          `"${row.area}" is ambiguous. Write one of: ${examples}.`,
        )
      : new RowRefused(
          'area',
          `在${root}范围内没有找到“${row.area}”。${unknownAreaHint.zh}`,
          `"${row.area}" is not an area of ${root}. ${unknownAreaHint.en}`,
        )
  }

  #add(row: OrganisationRow, parent: Entry, problems: RowProblem[]): Entry {
    const { kind } = row
    if (kind === null)
      throw new RowRefused(
        'kind',
        '无法从名称判断组织类别，请填写，如“党支部”。',
        'The name does not show the kind of organisation; enter it.',
      )
    const nesting = findParentKindProblem(kind, parent.kind)
    if (nesting !== undefined) throw new RowRefused('superior', nesting.zh, nesting.en)
    if (parent.path.split('/').length > maxDepth) throw tooDeep()
    if (kind === 'FLOATING_ORG' && !this.#mayAddFloating)
      throw new RowRefused(
        'kind',
        '流动党员党组织须由县级以上党委组织部导入。',
        "Only an organisation department can import a floating members' organisation.",
      )
    const areaCode = kind === 'GROUP' ? parent.areaCode : this.#findArea(row, parent, problems)
    if (kind === 'LOCAL_COMMITTEE' && areaCode === parent.areaCode)
      throw new RowRefused(
        'area',
        `地方党委应有自己的行政区划，请填写。如果本行就是${parent.shortName}，请把名称改为与其一致。`,
        `A local committee needs an area of its own. If this row means ${parent.shortName}, use that name.`,
      )
    const name = everydayName(row.name)
    if (/(村|社区)党?(支部|总支部?|委)$/.test(name) && areaCode.endsWith('000') && problems.every(({ field }) => field !== 'area'))
      problems.push(
        rowWarning(
          'area',
          `未对应到村（社区），不能查看当地的随手拍、发起共建项目。${unknownAreaHint.zh}`,
          `No village or community was found, so it cannot see local reports or start projects. ${unknownAreaHint.en}`,
        ),
      )
    const shortName = row.shortName || (name === row.name ? name : this.#tree.shorten(name, parent)).slice(-40)
    const id = randomUUID()
    const entry: Entry = {
      id,
      path: pathUnder(parent.path, id),
      county: areaCode.slice(0, 6),
      parent,
      names: [fullName(row.name), name, shortName],
      shortName,
      kind,
      sector: row.sector ?? guessSector(row.name, parent.sector),
      areaCode,
      stored: undefined,
    }
    this.#tree.add(entry)
    return entry
  }

  #update(row: OrganisationRow, entry: Entry, problems: RowProblem[]): Entry {
    const { parent, stored } = entry
    const latestFoundingDate = stored?.foundedBy ?? null
    if (latestFoundingDate !== null && (row.establishedOn ?? '') > latestFoundingDate)
      throw new RowRefused(
        'establishedOn',
        `已有更名或调整隶属的记录，成立日期不能晚于${latestFoundingDate}。`,
        `It was renamed or moved since, so it was founded by ${latestFoundingDate}.`,
      )
    const warnNotUpdated = (field: string) =>
      problems.push(
        rowWarning(
          field,
          '与平台中的记录不同，导入不修改此项。请到该党组织的页面办理。',
          "This differs from the stored value, which an import does not change. Use the organisation's page.",
        ),
      )
    if (row.kind !== null && row.kind !== entry.kind) warnNotUpdated('kind')
    if (row.shortName !== '' && row.shortName !== entry.shortName) warnNotUpdated('shortName')
    if (parent === undefined || entry.kind === 'GROUP') {
      if (row.area !== '' && !this.#areas.find(row.area, entry.areaCode).includes(entry.areaCode)) warnNotUpdated('area')
    } else if (row.area !== '' || entry.areaCode === parent.stored?.areaCode) entry.areaCode = this.#findArea(row, parent, problems)
    entry.sector = row.sector ?? entry.sector
    return entry
  }
}

const tooDeep = () =>
  new RowRefused('superior', `隶属层级超过${maxDepth}级，请核对上级党组织。`, `More than ${maxDepth} levels; check the superiors.`)
