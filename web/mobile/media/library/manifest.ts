import type { Feature } from '../../ui/feature.ts'

export const library: Feature = { pages: [] }
