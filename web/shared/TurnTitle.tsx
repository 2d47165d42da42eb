import type { Turn } from './tasks.ts'

/** What waits, with how grave and how late it is. */
export const TurnTitle = ({ title, grave, late }: Pick<Turn, 'title' | 'grave' | 'late'>) => (
  <>
    {title} {grave !== undefined && <span className="flag bad">{grave}</span>}{' '}
    {late !== undefined && <span className="flag late">{late}</span>}
  </>
)
