import { defineFeature } from '../../ui/feature.ts'

export const terminals = defineFeature({ pages: {} })
