/** Adds up answers across versions. A field, column or option is the same in two versions if its key is, which `meanings.ts` decides. */
import type { getTotals } from '#contract/administration/forms'
import type { ReturnsOf } from '#contract/operation'
import { type Answers, type DesignField, wordingOf } from '#procedures'
import type { KeyedField } from './meanings.ts'

export type FieldTotal = ReturnsOf<typeof getTotals>['fields'][number]

export type Labelled = Pick<FieldTotal, 'key' | 'label' | 'versionNote'>

export interface MergedField extends Labelled, Pick<DesignField, 'type'> {
  options: Labelled[]
  columns: MergedField[]
}

/** The fields, columns or options of each version, newest version first, which decides the labels and the order. */
type History<Item> = readonly { version: number; items: readonly Item[] }[]

function describeChange(history: History<{ key: string }>, key: string): Labelled['versionNote'] {
  const lacking = history.findIndex(({ items }) => !items.some((item) => item.key === key))
  if (lacking === -1) return null
  const addedIn = history[lacking - 1]?.version
  return addedIn === undefined ? { zh: '已删除', en: 'deleted' } : { zh: `第${addedIn}版新增`, en: `added in version ${addedIn}` }
}

/** Items that differ only in their hint get it added to their label. */
function mergeByKey<Item extends Pick<KeyedField, 'key' | 'label' | 'meaningNote'>>(history: History<Item>): (Item & Labelled)[] {
  const all = history.flatMap(({ items }) => items)
  const newest = [...Map.groupBy(all, ({ key }) => key).values()].flatMap((same) => same.slice(0, 1))
  const labelOf = (item: Item): string =>
    newest.some((other) => other.label === item.label && wordingOf(other) !== wordingOf(item)) ? wordingOf(item) : item.label
  return newest.map((item) => ({ ...item, label: labelOf(item), versionNote: item.meaningNote ?? describeChange(history, item.key) }))
}

const toLabelled = ({ key, label, versionNote }: Labelled): Labelled => ({ key, label, versionNote })

/** Lists every field that any version had. Options and columns are compared among the versions that had their field. */
export const mergeFields = (history: History<KeyedField>): MergedField[] =>
  mergeByKey(history).map(({ key, label, type, versionNote }) => {
    const versions = history.flatMap(({ version, items }) =>
      items.filter((field) => field.key === key).map((field) => ({ ...field, version })),
    )
    const isChoice = type === 'SINGLE' || type === 'MULTIPLE'
    return {
      key,
      label,
      type,
      versionNote,
      options: isChoice ? mergeByKey(versions.map(({ version, options }) => ({ version, items: options }))).map(toLabelled) : [],
      columns: type === 'TABLE' ? mergeFields(versions.map(({ version, columns }) => ({ version, items: columns }))) : [],
    }
  })

const emptyTotal = ({ key, label, versionNote, type, options }: MergedField): FieldTotal['columns'][number] => ({
  key,
  label,
  versionNote,
  type,
  answered: 0,
  numbers: null,
  options: options.map((option) => ({ ...option, count: 0 })),
})

export const emptyTotals = (fields: readonly MergedField[]): FieldTotal[] =>
  fields.map((field) => ({ ...emptyTotal(field), columns: field.columns.map(emptyTotal) }))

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
