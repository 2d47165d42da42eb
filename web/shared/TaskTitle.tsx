import type { PendingTask } from './tasks.ts'

/** Shows a task's title with its severity and overdue badges. */
export const TaskTitle = ({ title, grave, late }: Pick<PendingTask, 'title' | 'grave' | 'late'>) => (
  <>
    {title} {grave !== undefined && <span className="flag bad">{grave}</span>}{' '}
    {late !== undefined && <span className="flag late">{late}</span>}
  </>
)
