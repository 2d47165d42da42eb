import { defineFeature } from '../../ui/feature.ts'

export const announcements = defineFeature({ pages: {} })
