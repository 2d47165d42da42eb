import { defineFeature } from '../../ui/feature.ts'

export const library = defineFeature({ pages: {} })
