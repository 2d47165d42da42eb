import { addDays } from '#rules'
import type { PendingTask } from '../../shared/tasks.ts'

/** A notice is new on the day of its arrival and for this many more. */
const newDays = 2

/**
 * Takes the first to-dos for the home page. A notice has a late deadline or none, so the newest one is added as a further line while it is new.
 * @param todos most urgent first
 */
export function chooseHomeTodos<Todo extends Pick<PendingTask, 'key' | 'since'>>(
  todos: readonly Todo[],
  limit: number,
  today: string,
): Todo[] {
  const notices = todos.filter(({ key, since }) => key.startsWith('announcement') && (since ?? '') >= addDays(today, -newDays))
  const newest = notices.toSorted((a, b) => (b.since ?? '').localeCompare(a.since ?? ''))[0]
  return todos.filter((todo, n) => n < limit || todo === newest)
}
