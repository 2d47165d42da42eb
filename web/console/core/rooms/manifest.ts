import { defineFeature } from '../../ui/feature.ts'

export const rooms = defineFeature({
  translations: () => import('../../../shared/core/rooms/translations.ts'),
  pages: {},
  links: [[/^(\/rooms\/[\w-]+)$/, (_own, path) => path ?? '']],
})
