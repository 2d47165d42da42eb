/** Compares a 合计 column with the other columns of its group. */
import { isDeepStrictEqual } from 'node:util'
import type { FormColumn, FormNotice } from '#contract/data/reporting'
import { columnName, compact } from '#modules/administration/imports'
import type { ColumnPlan } from './columnPlans.ts'
import type { FormTable } from './formTable.ts'
import { headingSeparator } from './headings.ts'
import { notice } from './notes.ts'

/** Warns of each total that differs from the sum of its parts. `readTotalTime` checks the totals of periods. */
export function checkSums(columns: readonly FormColumn[], plans: ReadonlyMap<number, ColumnPlan>, table: FormTable): FormNotice[] {
  const figures = [...plans].flatMap(([column, plan]) => {
    const heading = columns[column]?.heading ?? ''
    const levels = heading.split(headingSeparator).map((text) => compact(text))
    const name = levels.pop() ?? ''
    if (plan.figure !== 'VALUE' || /其中|[比率均]/.test(name)) return []
    return [{ ...plan, column, heading, group: levels.join(), isTotal: /^[合小总共]计/.test(name) }]
  })
  const rows = [table.totals, ...table.rows.map(({ cells }) => cells)]
  return figures.flatMap(({ column, heading, group, isTotal, binding, divisor }): FormNotice[] => {
    const parts = figures.filter((part) => part.group === group && !part.isTotal && !isDeepStrictEqual(part.binding, binding))
    if (!isTotal || parts.length < 2) return []
    // A cell without a figure gives NaN, which never counts as a difference.
    const differs = rows.some((cells) => {
      const sum = parts.reduce((total, part) => total + Number(cells.get(part.column)) * part.divisor, 0)
      return Math.abs(Number(cells.get(column)) * divisor - sum) > 0.005
    })
    if (!differs) return []
    const names = parts.map((part) => columnName(part.column))
    const zh = `${columnName(column)} 列“${heading}”是平台的总数，不等于 ${names.join('、')} 列之和：可能有未列出或相互重叠的类别。如需各列之和，请在表样中用公式计算。`
    const en = `Column ${columnName(column)} “${heading}” is the platform’s total and differs from the sum of columns ${names.join(', ')}: categories may be missing or overlap. For their sum, use a formula in the form.`
    return [{ column, ...notice(zh, en) }]
  })
}
