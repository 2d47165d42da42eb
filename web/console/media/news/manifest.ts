import { defineFeature } from '../../ui/feature.ts'

export const news = defineFeature({ pages: {} })
