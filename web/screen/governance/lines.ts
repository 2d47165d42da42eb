/** The dashboard's figures are grouped in table rows, called lines: resident reports, and one for each system. */
import type { CSSProperties } from 'react'
import { incidentCounts, incidentDefinition, incidentFigures } from '#contract/command/incidents'
import {
  type CaseMeasure,
  caseMeasureNames,
  caseMeasures,
  type ReportMeasure,
  reportMeasureNames,
  reportMeasures,
  residentSystem,
} from '#contract/portal/measures'
import { hiddenMark } from '#contract/data/figures'
import type { ReturnsOf } from '#contract/operation'
import { type getGovernance, incidentSystem } from '#contract/portal/overview'
import type { Words } from '#contract/vocabulary'
import { countRemainder, formatCount, listChildAreas } from '../../shared/portal/overview/figures.ts'

export type Governance = ReturnsOf<typeof getGovernance>
export type AreaFigures = ReturnType<typeof listChildAreas>[number]

/** IDs of the two headline rows. System codes never contain `*`. */
export const reportsLine = '*reports'
export const residentCasesLine = residentSystem

export const incidentsLine = incidentSystem

/** Identifies one number on the dashboard. */
export type Figure = { line: typeof reportsLine; measure: ReportMeasure } | { line: string; measure: CaseMeasure }

export const isReportFigure = (figure: Figure): figure is Extract<Figure, { line: typeof reportsLine }> => figure.line === reportsLine

/** Returns a figure's name and definition. */
export function measureOf(figure: Figure): { words: Words; means: Words } {
  if (isReportFigure(figure)) return reportMeasures[figure.measure]
  if (figure.line === incidentsLine) return { words: incidentFigures.words[incidentCounts[figure.measure]], means: incidentDefinition }
  return caseMeasures[figure.measure]
}

/** Converts the displayed area to the same shape as its children. */
export const toAreaFigures = (governance: Governance): AreaFigures => ({
  ...governance,
  systems: Object.fromEntries(governance.systems.map(({ code, figures }) => [code, figures])),
})

/** Returns a figure's value: null if it is suppressed for privacy, undefined if the area has no such figure. */
export function getFigureValue({ systems, reports }: Pick<AreaFigures, 'systems' | 'reports'>, figure: Figure): number | null | undefined {
  if (isReportFigure(figure)) return reports?.[figure.measure]
  return systems[figure.line]?.[figure.measure] ?? 0
}

/** Like `getFigureValue`, but a count of the month is undefined if its line has no records in the month. */
export function getShownValue(area: Pick<AreaFigures, 'systems' | 'reports'>, figure: Figure): number | null | undefined {
  const monthly = getLineFigures(figure.line).filter(({ measure }) => measure !== 'open' && measure !== 'late')
  const isEmpty = monthly.some(({ measure }) => measure === figure.measure) && monthly.every((each) => getFigureValue(area, each) === 0)
  return isEmpty ? undefined : getFigureValue(area, figure)
}

/** Returns the part of a figure that was received at this level and not in a child area. 0 if a part is hidden. */
export const countAtThisLevel = (governance: Governance, figure: Figure): number =>
  countRemainder(
    getFigureValue(toAreaFigures(governance), figure) ?? null,
    listChildAreas(governance)
      .map((child) => getFigureValue(child, figure))
      .filter((value) => value !== undefined),
  ) ?? 0

export const getLineFigures = (line: string): Figure[] =>
  line === reportsLine ? reportMeasureNames.map((measure) => ({ line, measure })) : caseMeasureNames.map((measure) => ({ line, measure }))

/** Formats a result of `getShownValue`. */
export const formatFigure = (value: number | null | undefined): string =>
  value === null ? hiddenMark : value === undefined ? '—' : formatCount(value)

/** Sets `--digits` to the length of the longest number, so that CSS can give them all the same font size. */
export const digitCountStyle = (values: readonly (number | null | undefined)[]) =>
  ({ '--digits': Math.max(...values.map((value) => formatFigure(value).length)) }) as CSSProperties

/** Returns the display tone: zeros are dimmed and overdue counts are highlighted. */
export const toneOf = ({ measure }: Figure, value: number | null | undefined): 'none' | 'late' | undefined =>
  !value ? 'none' : measure === 'late' ? 'late' : undefined
