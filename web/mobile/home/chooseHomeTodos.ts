import { addDays } from '#rules'
import type { PendingTask } from '../../shared/tasks.ts'

/** A notice is new on the day of its arrival and for this many more. */
const newDays = 2

/**
 * Takes the first to-dos for the home page. A notice has a late deadline or none, so up to `limit` new ones are added as further lines.
 * @param todos most urgent first
 */
export function chooseHomeTodos<Todo extends Pick<PendingTask, 'key' | 'since'>>(
  todos: readonly Todo[],
  limit: number,
  today: string,
): Todo[] {
  const notices = todos.slice(limit).filter(({ key, since }) => key.startsWith('announcement') && (since ?? '') >= addDays(today, -newDays))
  const newest = notices.toSorted((a, b) => (b.since ?? '').localeCompare(a.since ?? '')).slice(0, limit)
  return [...todos.slice(0, limit), ...newest]
}
