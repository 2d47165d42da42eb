import { defineFeature } from '../../ui/feature.ts'

export const forms = defineFeature({ pages: {} })
