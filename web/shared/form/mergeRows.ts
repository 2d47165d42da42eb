/** Compares and merges, row by row, a list that is saved whole. */
import { isReordered, mergeOrder } from '#contract/portal/merge'
import { translate } from '../i18n.ts'
import type { MergedField } from './EditConflict.tsx'
import { type Edits, listTheirChanges, mergeEdits } from './mergeEdits.ts'

/** Ways to recognise a row, best first. A row without an ID needs several, because the user can edit each of them. */
type Identities<Row> = readonly [(row: Row) => string, ...((row: Row) => string)[]]
/** Rows by key, in list order. A removed row is absent or undefined. */
type KeyedRows<Row> = Record<string, Row | undefined>

/** Gives each row the key of the base row that it came from. The same new row gets the same key from both users. */
function keyRows<Row>(rows: readonly Row[], base: readonly Row[], identities: Identities<Row>): KeyedRows<Row> {
  const origins = rows.map(() => -1)
  for (const identityOf of identities) {
    for (const [index, row] of rows.entries()) {
      if (origins[index] === -1) origins[index] = base.findIndex((old, at) => !origins.includes(at) && identityOf(old) === identityOf(row))
    }
  }
  const keyed: KeyedRows<Row> = {}
  for (const [index, row] of rows.entries()) {
    const key = origins[index] === -1 ? `new.${identities[0](row)}` : `base.${origins[index]}`
    keyed[key in keyed ? `${key}.${index}` : key] = row
  }
  return keyed
}

function keyEdits<Row>({ base, mine, theirs }: Edits<Row[]>, identities: Identities<Row>): Edits<KeyedRows<Row>> {
  const key = (rows: Row[]) => keyRows(rows, base ?? [], identities)
  return { base: base && key(base), mine: key(mine), theirs: key(theirs) }
}

const hasOtherOrder = (one: object | undefined, other: object): boolean =>
  one === undefined || isReordered(Object.keys(one), Object.keys(other))

function mergeRows<Row>(edits: Edits<KeyedRows<Row>>, winner: 'mine' | 'theirs'): Row[] {
  const order = mergeOrder([edits.base && Object.keys(edits.base), Object.keys(edits.mine), Object.keys(edits.theirs)], winner)
  const merged = mergeEdits(edits, winner)
  return order.map((key) => merged[key]).filter((row) => row !== undefined)
}

/** Describes a list for the `labels` of `EditConflict`. The user chooses only for rows that both users changed. */
export function byRow<Row>(label: string, identities: Identities<Row>, format: (row: Row) => string): MergedField<Row[]> {
  const formatRow = (row: Row | undefined) => (row === undefined ? translate('formFields.conflict.removed') : format(row))
  const formatAll = (rows: KeyedRows<Row>) => Object.values(rows).map(formatRow).join('\n')
  return {
    merge: (edits, winner) => mergeRows(keyEdits(edits, identities), winner),
    listChanges(edits) {
      const keyed = keyEdits(edits, identities)
      const { base, mine, theirs } = keyed
      const rows = listTheirChanges(keyed).map(({ key, isMineToo }) => ({
        key,
        name: base?.[key] === undefined ? label : `${label}\n${formatRow(base[key])}`,
        mine: isMineToo ? formatRow(mine[key]) : null,
        theirs: formatRow(theirs[key]),
      }))
      if (!hasOtherOrder(base, theirs) || !hasOtherOrder(mine, theirs)) return rows
      const name = `${label}\n${translate('formFields.conflict.order')}`
      return [...rows, { key: 'order', name, mine: hasOtherOrder(base, mine) ? formatAll(mine) : null, theirs: formatAll(theirs) }]
    },
  }
}
