import { defineFeature } from '../../ui/feature.ts'

export const live = defineFeature({ pages: {} })
