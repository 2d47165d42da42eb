/** Selects and formats the figures of the party overview. Its rates come from the server. */
import type { z } from 'zod'
import { remainderOf } from '#contract/data/figures'
import { calculateRates, type Rates, type Share } from '#contract/portal/rates'
import type { Governance, Measures as MeasuresShape, Overview as OverviewShape } from '#contract/portal/overview'

export { formatPercent } from '#contract/data/figures'

export type Measures = z.output<typeof MeasuresShape>
export type Overview = z.output<typeof OverviewShape>

/** The three monthly figures: duties (应办事项), gatherings (活动场次) and attendance (到会). Each can colour the map. */
export const figures = ['duties', 'gatherings', 'attendance'] as const
export type Figure = (typeof figures)[number]

/** The counts and rates of an organisation with its subordinates. */
export type Counted = Pick<Overview, 'measures' | 'rates'>

/** Returns a rate of one month. For duties it is the completion once the month has ended, and the progress before. */
export const shareOf = (figure: Exclude<Figure, 'gatherings'>, { attendance, completion, progress }: Rates): Share =>
  figure === 'duties' ? (completion ?? progress) : attendance

/** Confirmed gatherings per branch in the month; null when there is no branch. */
function gatheringsPerBranch({ gatherings, branches }: Measures): number | null {
  return branches === 0 ? null : gatherings / branches
}

/** Thresholds between shades. They are closer together near 100%, which has its own shade. */
const shadeThresholds = [0.5, 0.75, 0.9, 1]

/** Returns a tile's shade from 0 to 4, or null without data. For gatherings it is the number per branch, capped at 4. */
export function shadeOf(figure: Figure, { measures, rates }: Counted): number | null {
  if (figure === 'gatherings') {
    const each = gatheringsPerBranch(measures)
    return each === null ? null : Math.min(4, Math.floor(each))
  }
  const share = shareOf(figure, rates)
  return share === null ? null : shadeThresholds.filter((step) => share.value >= step).length
}

/** Returns twelve months of a figure, oldest first. A rate is null if nothing was due, and a running month has no completion yet. */
export const seriesOf = (figure: Figure, { series }: Pick<Overview, 'series'>): (number | null)[] =>
  series.map(({ gatherings, rates }) =>
    figure === 'gatherings' ? gatherings : (rates[figure === 'duties' ? 'completion' : figure]?.value ?? null),
  )

const integerFormat = new Intl.NumberFormat('zh-CN', { maximumFractionDigits: 0 })

/** Formats a count with thousands separators: 1284 → `1,284`. */
export function formatCount(value: number): string {
  return integerFormat.format(value)
}

/** Formats a number of gatherings. A period without any has no data. */
export const formatGatherings = (count: number): string => (count === 0 ? '—' : formatCount(count))

type ChildArea = Omit<z.output<typeof Governance>['below'][number], 'organisationId'> & { organisationId: string | null }

/** Lists the next level of a case overview. An area without a party organisation has no page, and so no `organisationId`. */
export const listChildAreas = ({ below, otherAreas }: z.output<typeof Governance>): ChildArea[] => [
  ...below,
  ...otherAreas.map((each) => ({ ...each, organisationId: null, shortName: each.area.name })),
]

/** Returns what an organisation counts in one month beyond its children, such as a committee's own meetings. Null stays hidden. */
export function remainderOfMonth({ measures, children, rates }: Pick<Overview, 'measures' | 'children' | 'rates'>): Counted {
  const entries = (Object.keys(measures) as (keyof Measures)[]).map((name) => [
    name,
    countRemainder(
      measures[name],
      children.map((child) => child.measures[name]),
    ) ?? null,
  ])
  const rest = Object.fromEntries(entries) as Measures
  return { measures: rest, rates: calculateRates(rates.progress === null ? { ended: rest } : { running: rest }) }
}

/** Returns what a count has beyond its rows, or undefined if one of them is hidden (null). */
export function countRemainder(total: number | null, parts: readonly (number | null)[]): number | undefined {
  if (total === null || parts.includes(null)) return undefined
  const rows = parts.map((value) => ({ value }))
  return remainderOf({ value: total }, rows, { isAdditive: true })
}

/** Returns the IDs of children whose gatherings, attendance or duties differ between two responses for the same organisation and month. */
export function findChangedChildren(before: Overview, now: Overview): string[] {
  if (before.organisationId !== now.organisationId || before.month !== now.month) return []
  const earlier = new Map(before.children.map((child) => [child.organisationId, child.measures]))
  return now.children
    .filter(({ organisationId, measures }) => {
      const old = earlier.get(organisationId)
      return old !== undefined && hasChanged(old, measures)
    })
    .map(({ organisationId }) => organisationId)
}

function hasChanged(old: Measures, now: Measures): boolean {
  return (
    old.gatherings !== now.gatherings ||
    old.present !== now.present ||
    old.dutiesMet !== now.dutiesMet ||
    old.dutiesMissed !== now.dutiesMissed
  )
}
