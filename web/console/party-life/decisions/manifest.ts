import { defineFeature } from '../../ui/feature.ts'

/** The matters are listed on the page 三务公开 (ui/casePages.ts). */
export const decisions = defineFeature<never>({
  pages: {},
  casePanels: {
    'village-decision': { load: async () => (await import('./panels.tsx')).DecisionPanel, narrow: true },
    disclosure: { load: async () => (await import('./panels.tsx')).DisclosurePanel, narrow: true },
  },
})
