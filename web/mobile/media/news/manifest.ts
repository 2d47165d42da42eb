import type { Feature } from '../../ui/feature.ts'

export const news: Feature = { pages: [] }
