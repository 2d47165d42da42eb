/** Compares the age ranges of a form's columns. On its own, 35岁以上 includes 35; beside 35岁及以下 it does not. */
import type { FormColumn } from '#contract/data/reporting'

const agesOf = ({ binding }: FormColumn) => binding?.filters.find(({ dimension }) => dimension === 'age')

/** Checks that the last age of one column is the first age of the other. */
function endsAtStartOf(lower: FormColumn, upper: FormColumn): boolean {
  const max = agesOf(lower)?.max
  return lower !== upper && lower.binding?.subject === upper.binding?.subject && max !== undefined && max === agesOf(upper)?.min
}

/** Checks for a heading that does not say whether its limit is included. */
const isOpen = ({ heading }: FormColumn) => /岁以[上下]/.test(heading) && !heading.includes('含')

/** Checks whether another column also counts this column's first or last age. */
export const sharesAge = (column: FormColumn, columns: readonly FormColumn[]): boolean =>
  columns.some((other) => endsAtStartOf(column, other) || endsAtStartOf(other, column))

/** Leaves a shared age to the column whose heading includes it, if only one does. */
export function separateAgeBands(columns: readonly FormColumn[]): FormColumn[] {
  const closed = columns.filter((column) => !isOpen(column))
  return columns.map((column) => {
    const [{ binding }, ages] = [column, agesOf(column)]
    if (!binding || !ages || !isOpen(column)) return column
    const narrowed = { ...ages }
    if (ages.min && closed.some((other) => endsAtStartOf(other, column))) narrowed.min = ages.min + 1
    if (ages.max && closed.some((other) => endsAtStartOf(column, other))) narrowed.max = ages.max - 1
    if ((narrowed.min ?? 0) > (narrowed.max ?? 150)) return column
    return { ...column, binding: { ...binding, filters: binding.filters.map((filter) => (filter === ages ? narrowed : filter)) } }
  })
}
