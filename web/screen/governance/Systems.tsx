import { useT } from '../../shared/i18n.ts'
import { Region } from '../Region.tsx'
import {
  type Figure,
  figuresIn,
  type Governance,
  hereOf,
  inDigits,
  measureOf,
  ofAll,
  ofReports,
  sizedFor,
  toneOf,
  valueOf,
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

/** Tables of figures for reports, all cases and each system. A row name selects that line for the map; a number opens its details. */
export function Systems({ governance, line: chosen, open, onLine, onOpen }: SystemsProps) {
  const t = useT()
  const nameOf = useLineName(governance)
  const here = hereOf(governance)
  const size = sizedFor([ofReports, ofAll].flatMap(figuresIn).map((figure) => valueOf(here, figure)))
  const row = (line: string) => (
    <tr key={line} className={line === ofAll || line === ofReports ? 'systems-sum' : undefined}>
      <th scope="row">
        <button type="button" aria-pressed={line === chosen} onClick={() => onLine(line)}>
          {nameOf(line)}
        </button>
      </th>
      {figuresIn(line).map((figure) => {
        const value = valueOf(here, figure)
        return (
          <td key={figure.measure}>
            <button
              type="button"
              data-tone={toneOf(figure, value)}
              aria-label={`${nameOf(line)} ${t(measureOf(figure).words)} ${value === null ? t('screen.governance.hidden') : inDigits(value)}`}
              aria-expanded={open?.line === line && open.measure === figure.measure}
              onClick={() => onOpen(figure)}
            >
              {inDigits(value)}
            </button>
          </td>
        )
      })}
    </tr>
  )
  const table = (first: string, others: readonly string[]) => (
    <table aria-label={nameOf(first)} style={size}>
      <thead>
        <tr>
          <th scope="col">{t('screen.governance.unit')}</th>
          {figuresIn(first).map((figure) => (
            <th key={figure.measure} scope="col">
              {t(measureOf(figure).words)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{[first, ...others].map(row)}</tbody>
    </table>
  )
  return (
    <Region className="systems" label={t('screen.boards.governance')}>
      {governance.reports !== null && table(ofReports, [])}
      {table(
        ofAll,
        governance.systems.map(({ code }) => code),
      )}
    </Region>
  )
}
