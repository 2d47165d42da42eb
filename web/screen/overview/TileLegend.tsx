import { figureLabels } from '#contract/data/figures'
import { useT } from '../../shared/i18n.ts'
import { figures, formatCount } from '../../shared/portal/overview/figures.ts'
import type { Figure, Measures } from '../../shared/portal/overview/figures.ts'
import { labelOf } from './metrics.ts'

interface TileLegendProps {
  remainder: Measures
  figure: Figure
  /** The shown month is not over. */
  isRunning: boolean
  onFigure: (figure: Figure) => void
}

/** Selects the figure that colours the tiles, and shows the legend with the count that no tile has. */
export function TileLegend({ remainder, figure, isRunning, onFigure }: TileLegendProps) {
  const t = useT()
  const scale = figure === 'gatherings' ? 'each' : 'share'
  const unit = figure === 'attendance' ? 'present' : 'gatherings'
  return (
    <div className="shades">
      <div className="shades-choice" role="group" aria-label={t('screen.map.shade')}>
        {figures.map((one) => (
          <button key={one} type="button" aria-pressed={one === figure} onClick={() => onFigure(one)}>
            {t(labelOf(one, isRunning))}
          </button>
        ))}
      </div>
      <p>
        {t(`screen.shade.${figure}`)}
        {remainder[unit] > 0 && (
          <>
            <br />
            {t(figureLabels.remainder)} {t(`screen.tile.${unit}`, { count: formatCount(remainder[unit]) })}
          </>
        )}
      </p>
      <ol className="shades-scale" aria-label={t('screen.map.shade')}>
        {([0, 1, 2, 3, 4] as const).map((step) => (
          <li key={step}>
            <i className={`shade-${step}`} aria-hidden="true" />
            {t(`screen.scale.${scale}.${step}`)}
          </li>
        ))}
      </ol>
    </div>
  )
}
