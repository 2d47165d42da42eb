/** Chinese and English labels for audit actions. */
import { operations } from '#contract'
import { acts } from '#contract/portal/auditActions'
import type { Operation } from '#contract/operation'

/** Older rows omit the entity from the action name, as in `meetings.confirmed`. */
const olderNames = Object.entries(acts).map(([act, words]) => [act.replace(/\.\w+\./, '.'), words] as const)
const names = new Map([...olderNames, ...operations.map(({ id, summary }) => [id, summary] as const), ...Object.entries(acts)])

/** Registers the labels of intranet-only actions. */
export function addActs(inner: typeof acts): void {
  for (const [act, words] of Object.entries(inner)) names.set(act, words)
}

/** Registers operation summaries as labels, for this app's operations that have no label yet. */
export function knowActs(own: readonly Operation[]): void {
  for (const { id, summary } of own) if (!names.has(id)) names.set(id, summary)
}

/** Returns an action's label, or its id if it has none (such as a retired action). */
export const nameOfAct = (act: string): { zh: string; en: string } => names.get(act) ?? { zh: act, en: act }
