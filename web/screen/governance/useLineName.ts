import { useT } from '../../shared/i18n.ts'
import { type Governance, residentCasesLine } from './lines.ts'

/** Returns a function that gives a line's display name. */
export function useLineName({ systems }: Pick<Governance, 'systems'>): (line: string) => string {
  const t = useT()
  return (line) =>
    t(
      line === residentCasesLine
        ? 'screen.governance.residents'
        : (systems.find(({ code }) => code === line)?.words ?? 'screen.governance.reports'),
    )
}
