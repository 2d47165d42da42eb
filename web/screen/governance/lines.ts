/** The dashboard's figures are grouped in table rows, called lines: resident reports, all cases, and one for each system. */
import type { CSSProperties } from 'react'
import {
  type CaseMeasure,
  caseMeasureNames,
  caseMeasures,
  type ReportMeasure,
  reportMeasureNames,
  reportMeasures,
} from '#contract/portal/measures'
import type { ReturnsOf } from '#contract/operation'
import type { getGovernance } from '#contract/portal/overview'
import { count } from '../overview/figures.ts'

export type Governance = ReturnsOf<typeof getGovernance>
export type Child = Governance['below'][number]

/** IDs of the two summary lines. System codes never contain `*`. */
export const ofReports = '*reports'
export const ofAll = '*all'

/** Identifies one number on the dashboard. */
export type Figure = { line: typeof ofReports; measure: ReportMeasure } | { line: string; measure: CaseMeasure }

export const isOfReports = (figure: Figure): figure is Extract<Figure, { line: typeof ofReports }> => figure.line === ofReports

export const measureOf = (figure: Figure) => (isOfReports(figure) ? reportMeasures[figure.measure] : caseMeasures[figure.measure])

/** Converts the displayed area to the same shape as its children. */
export const hereOf = (governance: Governance): Child => ({
  ...governance,
  systems: Object.fromEntries(governance.systems.map(({ code, figures }) => [code, figures])),
})

/** Returns a figure's value: null if it is suppressed for privacy, undefined if the area has no such figure. */
export function valueOf({ systems, reports }: Pick<Child, 'systems' | 'reports'>, figure: Figure): number | null | undefined {
  if (isOfReports(figure)) return reports?.[figure.measure]
  const lines = figure.line === ofAll ? Object.values(systems) : [systems[figure.line]]
  return lines.reduce((sum, figures) => sum + (figures?.[figure.measure] ?? 0), 0)
}

/** Returns the part of a figure that was received at this level and not in a child area. Always 0 for reports. */
export const restOf = (governance: Governance, figure: Figure): number =>
  isOfReports(figure)
    ? 0
    : governance.below.reduce((left, child) => left - (valueOf(child, figure) ?? 0), valueOf(hereOf(governance), figure) ?? 0)

export const figuresIn = (line: string): Figure[] =>
  line === ofReports ? reportMeasureNames.map((measure) => ({ line, measure })) : caseMeasureNames.map((measure) => ({ line, measure }))

export const inDigits = (value: number | null | undefined): string => (typeof value === 'number' ? count(value) : '—')

/** Sets `--digits` to the length of the longest number, so that CSS can give them all the same font size. */
export const sizedFor = (values: readonly (number | null | undefined)[]) =>
  ({ '--digits': Math.max(...values.map((value) => inDigits(value).length)) }) as CSSProperties

/** Returns the display tone: zeros are dimmed and overdue counts are highlighted. */
export const toneOf = ({ measure }: Figure, value: number | null | undefined): 'none' | 'late' | undefined =>
  !value ? 'none' : measure === 'late' ? 'late' : undefined
