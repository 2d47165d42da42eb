import type { Turn } from './tasks.ts'

/** Shows a task's title with its severity and overdue badges. */
export const TurnTitle = ({ title, grave, late }: Pick<Turn, 'title' | 'grave' | 'late'>) => (
  <>
    {title} {grave !== undefined && <span className="flag bad">{grave}</span>}{' '}
    {late !== undefined && <span className="flag late">{late}</span>}
  </>
)
