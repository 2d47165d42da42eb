import type { Feature } from '../../ui/feature.ts'

export const announcements: Feature = { pages: [] }
