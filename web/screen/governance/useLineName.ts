import { useT } from '../../shared/i18n.ts'
import { type Governance, reportsLine } from './lines.ts'

/** Returns a function that gives a line's display name. */
export function useLineName({ systems }: Pick<Governance, 'systems'>): (line: string) => string {
  const t = useT()
  return (line) =>
    t(systems.find(({ code }) => code === line)?.words ?? (line === reportsLine ? 'screen.governance.reports' : 'screen.governance.all'))
}
