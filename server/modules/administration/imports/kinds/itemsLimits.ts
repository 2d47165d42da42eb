/** Reads the time limits of a flat list of service items. */
import type { RowProblem } from '#contract/administration/imports'
import type { Item } from '#procedures/services'
import type { SourceRow } from '../definition.ts'
import { compact, isBlank, rowError, rowWarning, withArabicDigits } from '../spreadsheet/cells.ts'

/** Null means "on the spot". */
type Limit = Item['statutory'] | null

const hoursPerUnit: Readonly<Record<string, number>> = { 小时: 1, 周: 7 * 24, 星期: 7 * 24, 月: 30 * 24 }

function parseWithUnit(text: string): Limit | undefined {
  if (/^(即办件?|即时(办结|办理)?|当场(办结|办理)?|即来即办|立等可取)$/.test(text)) return null
  const [, digits, unit = ''] = /^(\d{1,3})\(?个?((?:工作|自然|日历)?[日天]|月|周|星期|小时)\)?内?(?:办结)?$/.exec(text) ?? []
  const n = (Number(digits) * (hoursPerUnit[unit] ?? 24)) / 24
  if (n === 0) return null
  return Number.isInteger(n) && n <= 366 ? { n, unit: unit.startsWith('工作') ? 'workingDays' : 'days' } : undefined
}

/**
 * Reads a limit with the unit in its cell or in a unit column, or else in working days. Adds its doubts to `problems`.
 * @returns undefined for an empty or unreadable cell
 */
export function readLimit(cells: SourceRow['cells'], key: 'statutory' | 'promised', problems: RowProblem[]): Limit | undefined {
  if (isBlank(cells[key] ?? '')) return undefined
  const unit = compact([cells[`${key}Unit`], cells.limitUnit].find((cell = '') => !isBlank(cell)) ?? '')
  const written = withArabicDigits(compact(cells[key] ?? '').replace(/^两/, '2'))
  const text = written.replace(/^(\d+)个?$/, (_, digits: string) => digits + (unit || '工作日'))
  const stated = parseWithUnit(text) === undefined ? (text.split(/[(,;。]/)[0] ?? '') : text
  const limit = parseWithUnit(stated)
  const quoted = `${cells[key]?.slice(0, 30)} ${unit}`.trim()
  if (
    limit === undefined ||
    (limit !== null && unit !== '' && parseWithUnit(`${Number.parseInt(stated, 10)}${unit}`)?.unit !== limit.unit)
  ) {
    problems.push(
      rowError(
        key,
        `无法识别“${quoted}”。请按整日填写，只用一种单位，如“5个工作日”“30日”或“即办”。`,
        `“${quoted}” cannot be read. Enter whole days in one unit, such as 5个工作日, 30日 or 即办.`,
      ),
    )
    return undefined
  }
  const warn = (zh: string, en: string) => problems.push(rowWarning(key, zh, en))
  if (stated !== text) warn(`“${quoted}”按“${stated}”导入，其后的说明未导入。`, `“${quoted}” is read as “${stated}”, without its remark.`)
  if (stated.includes('月')) warn('每月按30日折算。', 'A month is counted as 30 days.')
  if (stated.includes('小时')) warn('每24小时按1日折算。', '24 hours are counted as one day.')
  if (text !== written && unit === '' && (cells.statutoryUnit || cells.promisedUnit))
    warn('未填写单位，按工作日导入。', 'No unit is given, so this is read as working days.')
  return limit
}
