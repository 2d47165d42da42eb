import { defineFeature } from '../../ui/feature.ts'

/** The page `projects` is declared with the other case lists, in core/cases/manifest.ts. */
export const partnerships = defineFeature<never>({
  pages: {},
  casePanels: {
    wish: {
      load: async () => (await import('../../../shared/public-services/partnerships/WishPhotos.tsx')).WishPhotos,
      replaces: ['photos'],
    },
  },
})
