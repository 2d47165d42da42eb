/** Chinese and English labels for audit actions. */
import { operations } from '#contract'
import { acts } from '#contract/portal/auditActions'
import type { Operation } from '#contract/operation'

/** Older rows omit the entity from the action name, as in `meetings.confirmed`. */
const legacyLabels = Object.entries(acts).map(([action, label]) => [action.replace(/\.\w+\./, '.'), label] as const)
const labels = new Map([...legacyLabels, ...operations.map(({ id, summary }) => [id, summary] as const), ...Object.entries(acts)])

/** Registers the labels of intranet-only actions. */
export function registerAuditActions(actions: typeof acts): void {
  for (const [action, label] of Object.entries(actions)) labels.set(action, label)
}

/** Registers operation summaries as labels, for this app's operations that have no label yet. */
export function registerOperationLabels(appOperations: readonly Operation[]): void {
  for (const { id, summary } of appOperations) if (!labels.has(id)) labels.set(id, summary)
}

/** Returns an action's label, or its id if it has none (such as a retired action). */
export const auditActionLabel = (action: string): { zh: string; en: string } => labels.get(action) ?? { zh: action, en: action }
