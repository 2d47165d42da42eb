/** What is written in the audit, in words. */
import { operations } from '#contract'
import { acts } from '#contract/portal/auditActions'
import type { Operation } from '#contract/operation'

/** Older rows do not say to what it happened: `meetings.confirmed`. */
const olderNames = Object.entries(acts).map(([act, words]) => [act.replace(/\.\w+\./, '.'), words] as const)
const names = new Map([...olderNames, ...operations.map(({ id, summary }) => [id, summary] as const), ...Object.entries(acts)])

/** What happens in the intranet alone. */
export function addActs(inner: typeof acts): void {
  for (const [act, words] of Object.entries(inner)) names.set(act, words)
}

/** Operations that only this house answers. */
export function knowActs(own: readonly Operation[]): void {
  for (const { id, summary } of own) if (!names.has(id)) names.set(id, summary)
}

/** What an act is called; one that has gone out of use is called by its name. */
export const nameOfAct = (act: string): { zh: string; en: string } => names.get(act) ?? { zh: act, en: act }
