/** A county's routing rules (派单规则): they map area, category and ownership to a handling unit, and set time limits. */
import { type Category, categoryOf, type HandlingUnit } from './catalogue.ts'

/** A routing rule. An empty field matches everything. */
export interface ReportRoute {
  /** The 12-digit code of a township or village. */
  area: string
  /** A category code, or a three-character group code. */
  category: string
  ownership: string
  unit: HandlingUnit
}

export interface CategorySettings extends Pick<Category, 'code' | 'time' | 'timeIn' | 'opens' | 'closes'> {
  /** The category is disabled for new reports. Open reports keep their time limits. */
  ended: boolean
}

export interface ReportRoutingRules {
  routes: ReportRoute[]
  /** The county's overrides of the catalogue's defaults. */
  terms: CategorySettings[]
  /** Negative list (负面清单): categories that must not be assigned to a village or community. Source: 北京市接诉即办工作条例 17. */
  barred: string[]
}

/**
 * Applies until a county publishes its own rules. The negative list covers law enforcement and safety hazards, which communities do not
 * handle.
 */
export const defaultRoutingRules: ReportRoutingRules = {
  routes: [
    { area: '', category: 'E01', ownership: 'ESTATE', unit: 'HOUSING' },
    { area: '', category: 'E0101', ownership: '', unit: 'URBAN' },
    { area: '', category: 'E0121', ownership: '', unit: 'ENVIRONMENT' },
    { area: '', category: 'E01', ownership: 'HIGHWAY', unit: 'TRANSPORT' },
    { area: '', category: 'C0201', ownership: 'HIGHWAY', unit: 'TRANSPORT' },
    { area: '', category: 'E01', ownership: 'RIVER', unit: 'WATER' },
    { area: '', category: '', ownership: 'COLLECTIVE', unit: 'TOWNSHIP' },
  ],
  terms: [],
  barred: ['E0101', 'E0121', 'E0301', 'E0401', 'E0402', 'E0404', 'E0501', 'E0502', 'C0101', 'C0103', 'C0202'],
}

export const isOnNegativeList = ({ barred }: ReportRoutingRules, category: string, unit: HandlingUnit): boolean =>
  unit === 'VILLAGE' && barred.includes(category)

/** Removes the trailing groups of zeros from an area code, so that it is a prefix of its sub-areas' codes. */
const areaPrefix = (area: string): string => area.replace(/(000){1,2}$/, '')

/**
 * Suggests the handling unit. Matching rules are ranked by smaller area, then narrower category, then having an ownership, then list order.
 */
export function suggestHandlingUnit(
  routingRules: ReportRoutingRules,
  { area, category, ownership }: Omit<ReportRoute, 'unit'>,
): HandlingUnit {
  const weight = (rule: ReportRoute) => areaPrefix(rule.area).length * 100 + rule.category.length * 2 + Math.sign(rule.ownership.length)
  const matching = routingRules.routes.filter(
    (rule) =>
      area.startsWith(areaPrefix(rule.area)) &&
      category.startsWith(rule.category) &&
      [ownership, ''].includes(rule.ownership) &&
      !isOnNegativeList(routingRules, category, rule.unit),
  )
  return matching.toSorted((a, b) => weight(b) - weight(a))[0]?.unit ?? categoryOf(category).unit
}

/** Returns a category's time limit and conditions in this county. */
export function getCategorySettings({ terms }: Pick<ReportRoutingRules, 'terms'>, category: string): CategorySettings {
  const { code, time, timeIn, opens, closes } = categoryOf(category)
  return terms.find((term) => term.code === code) ?? { code, time, timeIn, opens, closes, ended: false }
}
