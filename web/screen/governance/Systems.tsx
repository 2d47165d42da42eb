import { useT } from '../../shared/i18n.ts'
import { ScrollRegion } from '../ScrollRegion.tsx'
import {
  type Figure,
  getLineFigures,
  type Governance,
  toAreaFigures,
  formatFigure,
  incidentsLine,
  measureOf,
  residentCasesLine,
  reportsLine,
  digitCountStyle,
  toneOf,
  getShownValue,
} from './lines.ts'
import { useLineName } from './useLineName.ts'

interface SystemsProps {
  governance: Governance
  /** The line that the map currently shows. */
  line: string
  open: Figure | null
  onLine: (line: string) => void
  onOpen: (figure: Figure) => void
}

/** Tables of figures for reports, residents' cases and other work. A row name selects that line for the map; a number opens its details. */
export function Systems({ governance, line: chosen, open, onLine, onOpen }: SystemsProps) {
  const t = useT()
  const nameOf = useLineName(governance)
  const currentArea = toAreaFigures(governance)
  const allLines = [reportsLine, ...governance.systems.map(({ code }) => code)]
  const size = digitCountStyle(allLines.flatMap(getLineFigures).map((figure) => getShownValue(currentArea, figure)))
  const row = (line: string) => (
    <tr key={line} className={line === residentCasesLine || line === reportsLine ? 'systems-sum' : undefined}>
      <th scope="row">
        <button type="button" aria-pressed={line === chosen} onClick={() => onLine(line)}>
          {nameOf(line)}
        </button>
      </th>
      {getLineFigures(line).map((figure) => {
        const value = getShownValue(currentArea, figure)
        return (
          <td key={figure.measure}>
            <button
              type="button"
              data-tone={toneOf(figure, value)}
              aria-label={`${nameOf(line)} ${t(measureOf(figure).words)} ${value === null ? t('screen.governance.hidden') : formatFigure(value)}`}
              aria-expanded={open?.line === line && open.measure === figure.measure}
              onClick={() => onOpen(figure)}
            >
              {formatFigure(value)}
            </button>
          </td>
        )
      })}
    </tr>
  )
  const table = (name: string, corner: string, lines: readonly string[]) => (
    <table aria-label={name} style={size}>
      <thead>
        <tr>
          <th scope="col">{corner}</th>
          {getLineFigures(lines[0] ?? residentCasesLine).map((figure) => (
            <th key={figure.measure} scope="col">
              {t(measureOf(figure).words)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{lines.map(row)}</tbody>
    </table>
  )
  const headline = (line: string) => table(nameOf(line), t('screen.governance.unit'), [line])
  // A wall cannot scroll, so rows of zeros come last.
  const isIdle = ({ figures }: Governance['systems'][number]) => Number(!Object.values(figures).some(Boolean))
  const others = governance.systems
    .toSorted((a, b) => isIdle(a) - isIdle(b))
    .map(({ code }) => code)
    .filter((code) => code !== residentCasesLine && code !== incidentsLine)
  return (
    <ScrollRegion className="systems" label={t('screen.boards.governance')}>
      {governance.reports !== null && headline(reportsLine)}
      {headline(residentCasesLine)}
      {table(nameOf(incidentsLine), t('screen.governance.incidentUnit'), [incidentsLine])}
      {table(t('screen.governance.others'), t('screen.governance.others'), others)}
    </ScrollRegion>
  )
}
