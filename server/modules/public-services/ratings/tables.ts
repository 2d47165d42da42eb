import { ratingLevels } from '#contract/public-services/ratings'
import type { Placement } from '#platform'

export const tables: Placement[] = [{ table: 'ratings.rating', placement: 'distributed', by: 'county', values: { level: ratingLevels } }]
