interface Deadline {
  due?: string | null
  time?: string | undefined
  /** Cannot wait, whatever its date: a grave event, a running meeting or a rejected offline command. */
  urgent?: boolean
}

const sortKey = ({ urgent, due, time }: Deadline): string => `${urgent ? 0 : 1} ${due ?? '9999'} ${time ?? '24:00'}`

/** Sorts urgent items first, then by deadline. Items without one come last. */
export const sortByDueDate = <Item extends Deadline>(items: readonly Item[]): Item[] =>
  items.toSorted((a, b) => sortKey(a).localeCompare(sortKey(b)))
