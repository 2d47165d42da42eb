/** Panels that features add to the case pages of the phone and the console, so that a reviewer sees the film or article itself. */
import type { ComponentType } from 'react'
import { lazyPage } from '../../lazyPage.ts'
import type { CaseDetail } from './caseAnswers.ts'

export interface CasePanelProps {
  /** The organisation for which the user has opened the case. */
  organisationId: string
  caseDetail: CaseDetail
}

export interface CasePanel {
  load: () => Promise<ComponentType<CasePanelProps>>
  /** Keys of the answers that the panel shows, which the case page then leaves out. */
  replaces?: readonly string[]
  /** The panel fits the console's usual pane. */
  narrow?: true
}

const panels = new Map<string, CasePanel & { Panel: ComponentType<CasePanelProps> }>()

/** Collects the panels of an app's manifests. Call it before the first render. */
export function registerCasePanels(
  features: readonly { casePanels?: Record<string, CasePanel>; translations?: () => Promise<unknown> }[],
): void {
  for (const { casePanels = {}, translations } of features)
    for (const [procedure, panel] of Object.entries(casePanels))
      panels.set(procedure, { ...panel, Panel: lazyPage(panel.load, translations) })
}

export const findCasePanel = (procedure: string): ReturnType<typeof panels.get> => panels.get(procedure)

/** Returns a case's entries without the answers that its panel shows. */
export function entriesBesidePanel({ procedure, entries }: CaseDetail): CaseDetail['entries'] {
  const replaced = panels.get(procedure)?.replaces ?? []
  return entries.map((entry) => ({
    ...entry,
    answers: Object.fromEntries(Object.entries(entry.answers).filter(([key]) => !replaced.includes(key))),
  }))
}
