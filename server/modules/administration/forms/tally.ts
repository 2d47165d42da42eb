/** Adds up answers across versions. A field, column or option is the same in two versions if its key is. */
import type { getTotals } from '#contract/administration/forms'
import type { ReturnsOf } from '#contract/operation'
import type { Answers, DesignField } from '#procedures'

export type FieldTotal = ReturnsOf<typeof getTotals>['fields'][number]

/** @param fields of all versions, newest version first, which decides the labels and the order */
export const mergeFields = (fields: readonly DesignField[]): DesignField[] =>
  firstPerKey(fields).map((field) => {
    const versions = fields.filter(({ key }) => key === field.key)
    const isChoice = field.type === 'SINGLE' || field.type === 'MULTIPLE'
    return {
      ...field,
      options: isChoice ? firstPerKey(versions.flatMap(({ options = [] }) => options)) : [],
      columns: field.type === 'TABLE' ? mergeFields(versions.flatMap(({ columns = [] }) => columns)) : [],
    }
  })

const firstPerKey = <Item extends { key: string }>(items: readonly Item[]): Item[] =>
  [...Map.groupBy(items, ({ key }) => key).values()].flatMap((same) => same.slice(0, 1))

const emptyTotal = ({ key, label, type, options = [] }: DesignField): FieldTotal['columns'][number] => ({
  key,
  label,
  type,
  answered: 0,
  numbers: null,
  options: options.map((option) => ({ ...option, count: 0 })),
})

export const emptyTotals = (fields: readonly DesignField[]): FieldTotal[] =>
  fields.map((field) => ({ ...emptyTotal(field), columns: (field.columns ?? []).map(emptyTotal) }))

/** Adds one reply, or one row of a table, to `totals`. Sums keep 15 significant digits, like Excel; averages keep two decimals. */
export function addAnswers(totals: readonly (FieldTotal | FieldTotal['columns'][number])[], answers: Answers): void {
  for (const total of totals) {
    const value = answers[total.key]
    if (value === undefined) continue
    total.answered += 1
    if (typeof value === 'number') {
      const { sum: before = 0, min = value, max = value } = total.numbers ?? {}
      const sum = Number((before + value).toPrecision(15))
      total.numbers = { sum, average: Math.round((100 * sum) / total.answered) / 100, min: Math.min(min, value), max: Math.max(max, value) }
    }
    const values: unknown[] = Array.isArray(value) ? value : [value]
    for (const option of total.options) if (values.includes(option.key)) option.count += 1
    if (total.type === 'TABLE' && 'columns' in total) for (const row of values) addAnswers(total.columns, row as Answers)
  }
}
