/** The parts of an incident that both officers and partner systems send. */
import { z } from 'zod'
import { coordinateSystems } from '../directory/maps.ts'
import { line, Moment, text } from '../schemas.ts'
import { incidentLevels } from './alarms.ts'
import { incidentCategories } from './incidentTerms.ts'

export const Spot = z.tuple([
  z.number().min(-180).max(180),
  z.number().refine((latitude) => Math.abs(latitude) <= 90, '请先写经度，再写纬度 / give the longitude first'),
])

const people = z.int().min(0).max(999_999).optional()
/** Totals so far for the whole incident. A count that is left out keeps its last reported value. */
export const CasualtyCounts = z.strictObject({ dead: people, missing: people, injured: people, trapped: people })

/** The fields of a new incident. */
export const incidentFields = {
  title: line(80),
  description: text(4000).default(''),
  category: z.enum(incidentCategories).default('OTHER'),
  level: z.enum(incidentLevels).default('ROUTINE'),
  address: text(200).default(''),
  /** [longitude, latitude] in degrees. */
  spot: Spot.optional(),
  coordinateSystem: z.enum(coordinateSystems).default('CGCS2000'),
  contact: text(100).default(''),
  isDrill: z.boolean().default(false),
  occurredAt: Moment.optional(),
  casualties: CasualtyCounts.optional(),
}
