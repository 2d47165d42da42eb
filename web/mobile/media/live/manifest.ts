import type { Feature } from '../../ui/feature.ts'

export const live: Feature = { pages: [] }
