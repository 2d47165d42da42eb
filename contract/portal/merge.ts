/**
 * Three-way merge of concurrent edits. These pure functions run on both the phone and the server.
 *
 * Changes to different fields both apply. If both sides changed one field, the stored value stays and the other becomes a conflict for a
 * person to resolve; the lists of a record are merged row by row. Nothing is dropped silently. Attendance has its own precedence: being
 * seen in the room wins.
 */
import type { z } from 'zod'
import type { AttendanceInput } from '../party-life/attendance.ts'
import type { attendanceStates } from '../party-life/meetings.ts'

export type Fields = Readonly<Record<string, unknown>>

export interface Merged {
  /** The merged values to write. */
  fields: Record<string, unknown>
  /** Fields that only the other side changed; its values were adopted. */
  taken: string[]
  /** Fields that both sides changed; the stored value (`theirs`) is kept. */
  conflicts: { field: string; mine: unknown; theirs: unknown }[]
}

/**
 * Merges field by field.
 * @param base the values that the author saw before editing; undefined if there were none
 * @param theirs the currently stored values
 */
export function merge(base: Fields | undefined, mine: Fields, theirs: Fields): Merged {
  const merged: Merged = { fields: {}, taken: [], conflicts: [] }
  for (const field of Object.keys(mine)) {
    const [before, my, their] = [base?.[field], mine[field], theirs[field]]
    if (same(my, their)) merged.fields[field] = their
    else if (base !== undefined && same(my, before)) {
      merged.fields[field] = their
      merged.taken.push(field)
    } else if (base !== undefined && same(their, before)) merged.fields[field] = my
    else if (withinAMinute(my, their)) merged.fields[field] = their
    else {
      const [ifMine, ifTheirs] = [mergeField(field, [before, my, their], 'mine'), mergeField(field, [before, my, their], 'theirs')]
      merged.fields[field] = ifTheirs
      if (same(ifMine, ifTheirs)) merged.taken.push(field)
      else merged.conflicts.push({ field, mine: ifMine, theirs: ifTheirs })
    }
  }
  keepReferencedItems(merged, mine, theirs)
  return merged
}

type Versions<Value> = readonly [base: Value, mine: Value, theirs: Value]
type Winner = 'mine' | 'theirs'

const pick = <Value>([base, mine, theirs]: Versions<Value>, winner: Winner): Value =>
  same(mine, base) || (winner === 'theirs' && !same(theirs, base)) ? theirs : mine

/** A command's base comes from a device, and is not validated. */
const isList = (value: unknown): boolean => Array.isArray(value) && !value.includes(null)

/** What a row of each list is about. Rows about the same thing are compared together, so that a vote that both have recorded counts once. */
const rowSubjects: Readonly<Record<string, (row: Fields) => unknown>> = {
  agenda: (row) => row['id'],
  fileIds: (id) => id,
  resolutions: (row) => row['itemId'],
  speeches: (row) => [row['itemId'], row['memberId']].join(),
}

/** Checks whether the keys that both lists have are in a different order. */
export function isReordered<Key>(one: readonly Key[], other: readonly Key[]): boolean {
  const sharedKeys = (keys: readonly Key[], among: readonly Key[]) => keys.filter((key) => among.includes(key))
  return !same(sharedKeys(one, other), sharedKeys(other, one))
}

/** Orders the rows of both sides, given by their keys. @param versions without a base, both sides count as having changed the order */
export function mergeOrder<Key>(versions: readonly [Key[] | undefined, Key[], Key[]], winner: Winner): Key[] {
  const [base, mine, theirs] = versions
  const isChanged = (keys: Key[]) => base === undefined || isReordered(base, keys)
  const [order, others] = isChanged(mine) && (winner === 'mine' || !isChanged(theirs)) ? [[...mine], theirs] : [[...theirs], mine]
  // A row that only the other list has goes before the row that follows it there.
  let next = order.length
  for (const key of others.toReversed()) {
    if (order.includes(key)) next = order.indexOf(key)
    else order.splice(next, 0, key)
  }
  return order
}

/** Merges a field that both sides have changed: a list row by row, and an agenda item field by field. Any other takes the winner's value. */
export function mergeField(field: string, versions: Versions<unknown>, winner: Winner): unknown {
  const subjectOf = rowSubjects[field]
  if (subjectOf === undefined || !versions.every(isList)) return versions[winner === 'mine' ? 1 : 2]
  const lists = versions as Versions<Fields[]>
  const [base = [], mine = [], theirs = []] = lists.map((rows) => [...new Set(rows.map(subjectOf))])
  return mergeOrder([base, mine, theirs], winner).flatMap((subject) => {
    const [old = [], my = [], their = []] = lists.map((rows) => rows.filter((row) => subjectOf(row) === subject))
    if (field !== 'agenda' || !old[0] || !my[0] || !their[0]) return pick([old, my, their], winner)
    return Object.fromEntries(Object.keys(my[0]).map((key) => [key, pick([old[0]?.[key], my[0]?.[key], their[0]?.[key]], winner)]))
  })
}

/** Puts back the agenda items that one side has removed while the other has added a vote or a speech to them. */
function keepReferencedItems({ fields, taken, conflicts }: Merged, mine: Fields, theirs: Fields): void {
  const rowsOf = (value: unknown) => (Array.isArray(value) ? (value as Fields[]) : [])
  const conflictOf = (name: string) => conflicts.find(({ field }) => field === name)
  const itemIds = ['resolutions', 'speeches']
    .flatMap((name) => [...rowsOf(fields[name]), ...rowsOf(conflictOf(name)?.mine)])
    .map((row) => row['itemId'])
  const needed = new Map(
    [...rowsOf(mine['agenda']), ...rowsOf(theirs['agenda'])].flatMap((item) =>
      itemIds.includes(item['id']) ? [[item['id'], item] as const] : [],
    ),
  )
  const withNeeded = (agenda: unknown) => [
    ...rowsOf(agenda),
    ...[...needed.values()].filter(({ id }) => !rowsOf(agenda).some((item) => item['id'] === id)),
  ]
  if (needed.size === 0) return
  const conflict = conflictOf('agenda')
  fields['agenda'] = withNeeded(fields['agenda'])
  if (conflict !== undefined) Object.assign(conflict, { mine: withNeeded(conflict.mine), theirs: fields['agenda'] })
  else if (!taken.includes('agenda') && !same(fields['agenda'], mine['agenda'])) taken.push('agenda')
}

const timestampPattern = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/

/** Times less than a minute apart are not a conflict: users enter minutes, and clock correction shifts them by seconds. */
const withinAMinute = (a: unknown, b: unknown): boolean =>
  typeof a === 'string' &&
  typeof b === 'string' &&
  timestampPattern.test(a) &&
  timestampPattern.test(b) &&
  Math.abs(Date.parse(a) - Date.parse(b)) < 60_000

/** Compares two values deeply. Timestamps are equal across time zones, and undefined equals null. */
export function same(a: unknown, b: unknown): boolean {
  const [one, other] = [a ?? null, b ?? null]
  if (Object.is(one, other)) return true
  if (typeof one === 'string' && typeof other === 'string') {
    return timestampPattern.test(one) && timestampPattern.test(other) && Date.parse(one) === Date.parse(other)
  }
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false
  if (Array.isArray(one) !== Array.isArray(other)) return false
  if (Array.isArray(one) && Array.isArray(other) && one.length !== other.length) return false
  const keys = new Set([...Object.keys(one), ...Object.keys(other)])
  return [...keys].every((key) => same((one as Fields)[key], (other as Fields)[key]))
}

export type Mark = z.input<typeof AttendanceInput>
export type Seen = Pick<Mark, 'memberId' | 'state'>

/** Precedence of attendance states in a merge; the higher number wins. */
const attendancePrecedence: Record<(typeof attendanceStates)[number], number> = {
  PRESENT_ONSITE: 5,
  PRESENT_ONLINE: 4,
  LEAVE: 3,
  EXCUSED_LONG_TERM: 3,
  ABSENT: 2,
  EXPECTED: 1,
}

/**
 * Merges attendance marks. A mark applies if its author saw the stored state, or if it has higher precedence. Otherwise the stored state is
 * kept.
 * @param base the states that the author saw before marking
 * @returns `hold`: the marks to apply; `stay`: the members whose stored state is kept
 */
export function mergeMarks(
  base: readonly Seen[] | undefined,
  mine: readonly Mark[],
  theirs: readonly Seen[],
): { hold: Mark[]; stay: string[] } {
  const before = new Map(base?.map(({ memberId, state }) => [memberId, state]))
  const storedStates = new Map(theirs.map(({ memberId, state }) => [memberId, state]))
  const hold: Mark[] = []
  const stay: string[] = []
  for (const mark of mine) {
    const storedState = storedStates.get(mark.memberId)
    // Pass on a member who is not on the roster, so that the operation reports the error.
    if (
      storedState === undefined ||
      storedState === before.get(mark.memberId) ||
      storedState === mark.state ||
      attendancePrecedence[mark.state] > attendancePrecedence[storedState]
    )
      hold.push(mark)
    else stay.push(mark.memberId)
  }
  return { hold, stay }
}
