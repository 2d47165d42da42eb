/** The figures of the board stand in lines: residents' reports, all cases together, and each system. */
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

/** Lines that are no system; the code of a system has no such character. */
export const ofReports = '*reports'
export const ofAll = '*all'

/** One number of the board. */
export type Figure = { line: typeof ofReports; measure: ReportMeasure } | { line: string; measure: CaseMeasure }

export const isOfReports = (figure: Figure): figure is Extract<Figure, { line: typeof ofReports }> => figure.line === ofReports

export const measureOf = (figure: Figure) => (isOfReports(figure) ? reportMeasures[figure.measure] : caseMeasures[figure.measure])

/** The place that is shown, in the shape of those below it. */
export const hereOf = (governance: Governance): Child => ({
  ...governance,
  systems: Object.fromEntries(governance.systems.map(({ code, figures }) => [code, figures])),
})

/** Null where it may not be shown, undefined where the place has no such number. */
export function valueOf({ systems, reports }: Pick<Child, 'systems' | 'reports'>, figure: Figure): number | null | undefined {
  if (isOfReports(figure)) return reports?.[figure.measure]
  const lines = figure.line === ofAll ? Object.values(systems) : [systems[figure.line]]
  return lines.reduce((sum, figures) => sum + (figures?.[figure.measure] ?? 0), 0)
}

/** What the places below leave of a figure: it was received here. Every report lies in one of them. */
export const restOf = (governance: Governance, figure: Figure): number =>
  isOfReports(figure)
    ? 0
    : governance.below.reduce((left, child) => left - (valueOf(child, figure) ?? 0), valueOf(hereOf(governance), figure) ?? 0)

export const figuresIn = (line: string): Figure[] =>
  line === ofReports ? reportMeasureNames.map((measure) => ({ line, measure })) : caseMeasureNames.map((measure) => ({ line, measure }))

export const inDigits = (value: number | null | undefined): string => (typeof value === 'number' ? count(value) : '—')

/** Tells the style how long the longest of these numbers is: all are set in one size. */
export const sizedFor = (values: readonly (number | null | undefined)[]) =>
  ({ '--digits': Math.max(...values.map((value) => inDigits(value).length)) }) as CSSProperties

/** 0 recedes, and what is late stands out. */
export const toneOf = ({ measure }: Figure, value: number | null | undefined): 'none' | 'late' | undefined =>
  !value ? 'none' : measure === 'late' ? 'late' : undefined
