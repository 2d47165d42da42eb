/** Compares the rows of one county with its stored areas: which are new, renamed, recoded or missing. */
import type { Words } from '#contract/vocabulary'
import { findByCode, findCodeProblem, findNameProblem, parentCodeOf, shortName, type StoredArea } from '#modules/directory/areas'
import type { RowResult } from '../definition.ts'
import { compact, rowError, rowWarning } from '../spreadsheet/cells.ts'
import type { AreaRow } from './areasFormat.ts'

export interface AreaPlan {
  row: AreaRow
  result: RowResult<never>
  /** The stored area that the row changes. */
  before?: StoredArea
}

/** 金河镇 and 金河街道 have the same stem, as have 永平村 and 永平社区, or 东村 and 东社区. */
const localStemOf = (name: string) => shortName(compact(name)).replace(/(?<=.)(街道|村?社区|苏木|[镇乡村])$/, '')

/** A name without its ending, such as 金河 for 金河镇, is no rename. */
const isSameName = (given: string, stored: string) => [shortName(compact(stored)), localStemOf(stored)].includes(shortName(compact(given)))

const failed = (row: AreaRow, field: string, { zh, en }: Words): AreaPlan => ({
  row,
  result: { outcome: 'failed', problems: [rowError(field, zh, en)] },
})
const ignored = (row: AreaRow, zh: string, en: string): AreaPlan => ({
  row,
  result: { outcome: 'unchanged', problems: [rowWarning('code', zh, en)] },
})

class CountyPlanner {
  /** The areas as they will be after the rows planned so far. */
  readonly #areas: StoredArea[]
  readonly #storedCodes: Map<string, string>
  readonly #rowsByCode: Map<string, AreaRow>
  /** The areas that have a row. */
  readonly #matched = new Set<StoredArea>()

  constructor(areas: readonly StoredArea[], rows: readonly AreaRow[]) {
    this.#areas = areas.map((area) => ({ ...area }))
    this.#storedCodes = new Map(areas.map(({ code, officialCode }) => [code, officialCode]))
    this.#rowsByCode = new Map(rows.map((row) => [row.code, row]))
  }

  #listUnmatched(parent: StoredArea): StoredArea[] {
    return this.#areas.filter((area) => area.parentCode === parent.code && area.successorCode === null && !this.#matched.has(area))
  }

  /** Finds the area that has the row's name under another code, and no row of its own. */
  #findRecoded(row: AreaRow, parent: StoredArea): StoredArea | undefined {
    const stem = localStemOf(row.name)
    const found = this.#listUnmatched(parent).filter(
      ({ name, officialCode }) => localStemOf(name) === stem && localStemOf(this.#rowsByCode.get(officialCode)?.name ?? '') !== stem,
    )
    return found.length === 1 ? found[0] : found.find(({ name }) => isSameName(row.name, name))
  }

  /** Rows must come in the order of their codes, so that a township is planned before its villages. */
  plan(row: AreaRow): AreaPlan {
    const holder = findByCode(this.#areas, row.code)
    if (row.code.endsWith('000000'))
      return holder === undefined || isSameName(row.name, holder.name)
        ? { row, result: { outcome: 'unchanged', problems: [] } }
        : ignored(row, '县级及以上区划不通过导入变更。', 'An import does not change counties or higher areas.')
    const parentCode = parentCodeOf(row.code)
    const parent = findByCode(this.#areas, parentCode)
    const former = row.formerCode === null ? undefined : findByCode(this.#areas, row.formerCode)
    if (row.formerCode !== null && (former ?? holder) === undefined)
      return failed(row, 'formerCode', {
        zh: '本县没有这个原代码，请核对或留空。',
        en: 'This county has no such former code. Check it, or leave it empty.',
      })
    const isHolder = holder !== undefined && localStemOf(holder.name) === localStemOf(row.name)
    const area = former ?? (isHolder || parent === undefined ? holder : (this.#findRecoded(row, parent) ?? holder))
    if (area !== undefined && area.successorCode !== null)
      return ignored(
        row,
        `该代码的${area.shortName}已撤并，导入不会恢复。`,
        `${area.shortName}, which had this code, is retired. An import does not restore it.`,
      )
    if (area !== undefined) return this.#planChange(row, area)
    if (parent?.officialCode !== parentCode || parent.successorCode !== null)
      return failed(row, 'code', {
        zh: `上级区划 ${parentCode} 不存在或已变更。请核对代码，或在表中补上所在乡镇的一行。`,
        en: `The area ${parentCode} is unknown or has changed. Check the code, or add a row for the township.`,
      })
    const { code, name } = row
    const added = { ...parent, code, officialCode: code, name, shortName: shortName(name), parentCode: parent.code }
    const problem = findNameProblem(this.#areas, added, name)
    if (problem !== undefined) return failed(row, 'name', problem)
    this.#areas.push(added)
    this.#matched.add(added)
    return { row, result: { outcome: 'added', problems: [] } }
  }

  #planChange(row: AreaRow, area: StoredArea): AreaPlan {
    if (this.#matched.has(area))
      return failed(row, 'code', {
        zh: `${area.shortName}已对应表中另一行，请只保留现行的一行。`,
        en: `${area.shortName} matches another row. Keep only the current one.`,
      })
    if (row.code === area.code && row.code !== area.officialCode) {
      if (!this.#rowsByCode.has(area.officialCode)) this.#matched.add(area)
      return ignored(
        row,
        `这是${area.shortName}的旧代码，保留现行代码 ${area.officialCode}。`,
        `This is an old code of ${area.shortName}, which keeps ${area.officialCode}.`,
      )
    }
    this.#matched.add(area)
    const isRenamed = !isSameName(row.name, area.name)
    const codeProblem = findCodeProblem(this.#areas, area, row.code)
    if (codeProblem !== undefined) return failed(row, 'code', codeProblem)
    const nameProblem = isRenamed ? findNameProblem(this.#areas, area, row.name) : undefined
    if (nameProblem !== undefined) return failed(row, 'name', nameProblem)
    const [before, storedCode, name] = [{ ...area }, this.#storedCodes.get(area.code), isRenamed ? row.name : area.name]
    Object.assign(area, { name, shortName: shortName(name), officialCode: row.code })
    for (const village of this.#areas)
      if (village.parentCode === area.code) village.officialCode = row.code.slice(0, 9) + village.officialCode.slice(9)
    const problems = [
      storedCode !== row.code &&
        rowWarning('code', `代码变更：${storedCode} 改为 ${row.code}。`, `Recoded from ${storedCode} to ${row.code}.`),
      isRenamed &&
        rowWarning(
          'name',
          `更名：${before.shortName}改为${area.shortName}。党组织的名称和类型，请在“机构管理 › 区划调整”中办理改设。`,
          `Renamed from ${before.shortName} to ${area.shortName}. Convert its party organisations under Agencies › Area changes.`,
        ),
    ].filter((problem) => problem !== false)
    return { row: { ...row, name }, before, result: { outcome: problems.length > 0 ? 'changed' : 'unchanged', problems } }
  }

  /** Warns of stored areas without a row, on their parent's row or else their first sibling's. A parent with no child in the file is skipped. */
  warnOfMissing(plans: readonly AreaPlan[]): void {
    const lower = plans.filter(({ row }) => !row.code.endsWith('000000'))
    for (const [code, [first]] of Map.groupBy(lower, ({ row }) => parentCodeOf(row.code))) {
      const parent = findByCode(this.#areas, code)
      const names = (parent === undefined ? [] : this.#listUnmatched(parent)).map((area) => area.shortName).join('、')
      if (names === '') continue
      const target = plans.find(({ row }) => row.code === code) ?? first
      target?.result.problems.push(
        rowWarning(
          null,
          `表中缺少${parent?.shortName}的${names}，导入后仍保留。已撤并的，请在“机构管理 › 区划调整”中办理；改名换码的，请在其新行填写“原代码”。`,
          `The file lacks ${names} of ${parent?.shortName}. They stay: retire them under Agencies › Area changes, or enter the former code in their new rows.`,
        ),
      )
    }
  }
}

/** Plans the rows of one county. @returns the plans by code, townships before their villages */
export function planCounty(areas: readonly StoredArea[], rows: readonly AreaRow[]): AreaPlan[] {
  const planner = new CountyPlanner(areas, rows)
  const plans = rows.toSorted((a, b) => a.code.localeCompare(b.code)).map((row) => planner.plan(row))
  planner.warnOfMissing(plans)
  return plans
}
