/** The row of key figures. Each opens its definition, its parts by region, and the link to its records. */
import { type CSSProperties, type ReactElement, useId, useState } from 'react'
import type { Board, BoardFigure } from '#contract/command/boards'
import { figureLabels, formatFigure, headingOf, remainderOf, unitOf } from '#contract/data/figures'
import { formatTime, formatTimestamp } from '../../shared/dates.ts'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { ScrollRegion } from '../ScrollRegion.tsx'
import { formatBoardFigure } from './formatBoardFigure.ts'

/** In rem: the room for a figure in a row of eight, the largest size of its digits, and the size of its unit. */
const [room, maxSize, unitSize] = [12.4, 4, 1.25]
/** Widths in em, in the widest fallback font (DejaVu Sans Bold). */
const [digitWidth, separatorWidth, letterWidth] = [0.68, 0.36, 0.55]

export function BoardFigures({ board }: { board: Board }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const [openKey, setOpenKey] = useState<string>()
  const open = board.figures.find(({ metric }) => metric.key === openKey)
  const shown = board.figures.map((figure) => ({ figure, ...formatBoardFigure(figure, figure.metric, language) }))
  // All figures have one size, at which the longest fits.
  const sizes = shown.map(({ digits, unit }) => {
    const separators = digits.replaceAll(/\d/g, '').length
    const width = (digits.length - separators) * digitWidth + separators * separatorWidth
    return (room - unit.length * unitSize * (language === 'zh' ? 1 : letterWidth)) / width
  })
  function describePeriod({ period, isPeriodOver, value, isHidden, asOf }: BoardFigure): string {
    if (asOf === null) return t('boards.pending')
    if (isHidden) return t('charts.partsHidden')
    if (value === null) return t('boards.noRecordsIn', { period: t(period) })
    return isPeriodOver ? t(period) : t('boards.periodUntil', { period: t(period), time: formatTime(asOf, language) })
  }
  return (
    <>
      <ul className="key-figures" style={{ '--figure': `${Math.min(maxSize, ...sizes).toFixed(2)}rem` } as CSSProperties}>
        {shown.map(({ figure, figure: { metric }, digits, unit }) => (
          <li key={metric.key}>
            <button type="button" data-figure={metric.key} aria-haspopup="dialog" onClick={() => setOpenKey(metric.key)}>
              <span>{t(metric.label)}</span>
              <span>
                <b>{digits}</b>
                <small>{unit}</small>
              </span>
              <small>{describePeriod(figure)}</small>
            </button>
          </li>
        ))}
      </ul>
      {open && <FigureDialog board={board} figure={open} onClose={() => setOpenKey(undefined)} />}
    </>
  )
}

const showModal = (dialog: HTMLDialogElement | null) => void (dialog?.open === false && dialog.showModal())

function FigureDialog({ board, figure, onClose }: { board: Board; figure: BoardFigure; onClose: () => void }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const titleId = useId()
  const { metric, period, asOf, byRegion, href, recordsNote } = figure
  const remainder = remainderOf(figure, byRegion, metric)
  const facts = [
    [t('boards.definition'), t(metric.definition)],
    [t('boards.scope'), placeName(board.placeName)],
    [t('boards.period'), t(period)],
    [t('boards.updatedAt'), asOf === null ? t('boards.pending') : formatTimestamp(asOf)],
    ...(href === null ? [[t('boards.details'), t(recordsNote ?? 'boards.noRecords')]] : []),
  ]
  return (
    // The board's own keys must not act behind the dialog.
    <dialog
      ref={showModal}
      className="figure-dialog"
      aria-labelledby={titleId}
      onClose={onClose}
      onKeyDown={(event) => event.stopPropagation()}
    >
      <div className="figure-heading">
        <h2 id={titleId}>
          {t(metric.label)} <b>{formatFigure(figure, metric, language)}</b> {figure.value !== null && unitOf(metric, language)}
        </h2>
        {href !== null && (
          <a href={href} target="_blank" rel="noreferrer">
            {t(href.startsWith('/console/subjects') ? 'boards.subject' : 'boards.records')}
          </a>
        )}
        <button type="button" onClick={({ currentTarget }) => currentTarget.closest('dialog')?.close()}>
          {t('boards.close')}
        </button>
      </div>
      <dl>
        {facts.map(([term, text]) => (
          <div key={term}>
            <dt>{term}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
      {byRegion.length > 0 && (
        <ScrollRegion className="figure-parts" label={headingOf(metric, language)}>
          <dl>
            {board.regions.map(({ name, areaCode, organisationId }, n) => (
              <div key={areaCode ?? organisationId}>
                <dt>{placeName(name, 'short')}</dt>
                <dd>{formatFigure(byRegion[n] ?? { value: null }, metric, language)}</dd>
              </div>
            ))}
            {remainder > 0 && (
              <div>
                <dt>{t(figureLabels.remainder)}</dt>
                <dd>{formatFigure({ value: remainder }, metric, language)}</dd>
              </div>
            )}
          </dl>
        </ScrollRegion>
      )}
      {figure.isRounded && <small>{t(figureLabels.roundedNote)}</small>}
      {[figure, ...byRegion].some(({ isHidden }) => isHidden) && <small>{t(figureLabels.hiddenNote)}</small>}
    </dialog>
  )
}
