import type { Feature } from '../../ui/feature.ts'

export const forms: Feature = { pages: [] }
