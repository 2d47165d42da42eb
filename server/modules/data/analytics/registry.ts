/** The declarations of all modules. Only extranet modules are registered, so no intranet record can reach the facts or the catalogue. */
import type { Event, Module, QualityRule, Subject, TableDefinition } from '#platform'

/** The order of the menus. Other subjects follow these. */
const subjectOrder = ['organisations', 'members', 'meetings', 'admission', 'floating', 'dues', 'education', 'services', 'reports']
const rankOf = ({ key }: Subject) => (subjectOrder.includes(key) ? subjectOrder.indexOf(key) : subjectOrder.length)

export const subjects: Subject[] = []
export const qualityRules: QualityRule[] = []
export const declaredTables: TableDefinition[] = []
/** The event types that change facts, and those after which records are checked. The projections hold these arrays. */
export const factEventTypes: string[] = ['organisations.organisation.', 'agencies.']
export const qualityEventTypes: string[] = ['organisations.organisation.']

/** Registers the subjects, quality rules and tables of the modules. Called once, in server/modules.ts. */
export function registerAnalytics(modules: readonly Module[]): void {
  subjects.push(...modules.flatMap((module) => module.subjects ?? []).toSorted((a, b) => rankOf(a) - rankOf(b)))
  qualityRules.push(...modules.flatMap((module) => module.qualityRules ?? []))
  declaredTables.push(...modules.flatMap(({ tables }) => tables))
  factEventTypes.push(...new Set(subjects.flatMap(({ listens }) => listens)))
  qualityEventTypes.push(...new Set(qualityRules.flatMap(({ listens }) => listens)))
}

/** Checks an event against types as in `Projection.listens`. */
export const isOfType = ({ type }: Event, types: readonly string[]): boolean =>
  types.some((each) => (each.endsWith('.') ? type.startsWith(each) : type === each))
