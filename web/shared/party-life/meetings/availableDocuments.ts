/** Lists the documents that can be generated for a gathering, omitting those that would be empty. */
import type { paperKinds } from '#contract/portal/papers'

export type PaperKind = (typeof paperKinds)[number]

interface DocumentSource {
  state: string
  actualEnd: string | null
  roster: readonly unknown[]
  resolutions: readonly unknown[]
}

export function availableDocuments({ state, actualEnd, roster, resolutions }: DocumentSource): PaperKind[] {
  return [
    ...(state === 'CANCELLED' ? [] : ['NOTICE' as const]),
    ...(roster.length === 0 ? [] : ['SIGN_IN_SHEET' as const]),
    ...(actualEnd === null ? [] : ['MINUTES' as const]),
    ...(resolutions.length === 0 ? [] : ['RESOLUTIONS' as const]),
  ]
}
